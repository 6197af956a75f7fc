package io.intarsia.library.checkin.unchanged;

import io.intarsia.bytes.table.LongIntMap;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.library.checkin.plan.FileNotes;
import io.intarsia.library.checkin.plan.FullListing.Reason;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.manifest.HardLinks;
import io.intarsia.library.manifest.ObjectSource;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Recovers the {@link FileNotes} of a stored listing. */
public final class StoredNotes {
  private StoredNotes() {}

  /**
   * Throws if the other notes differ from those of {@code before}, which has just been opened: the
   * stored listing has then met damage, or has seen the file system in another state.
   */
  static FileNotes read(FileSystemManifest stored, FileSystem before) throws IOException {
    FileNotes counts = new FileNotes();
    List<String> others = new ArrayList<>(stored.notes());
    others.removeIf(counts::read);
    boolean isUncounted = others.removeIf(FileNotes::isUncounted);
    if (!others.equals(before.notes())) {
      throw new NotComparableException(
          others.containsAll(before.notes()) ? Reason.INCONSISTENT : Reason.INCOMPLETE);
    }
    if (isUncounted) {
      addOmissions(before, before.root(), 1, counts);
    }
    return counts;
  }

  /** Adds {@code each} for every omission in or below an inode. This reads only metadata. */
  static void addOmissions(FileSystem fs, Inode top, int each, FileNotes counts)
      throws IOException {
    LongIntMap seen = new LongIntMap();
    ArrayDeque<Long> pending = new ArrayDeque<>(List.of(top.number()));
    while (!pending.isEmpty()) {
      Inode inode = fs.inode(pending.pop());
      counts.add(fs.omission(inode), each);
      if (inode.type() == FileType.DIRECTORY && seen.putIfAbsent(inode.number(), 0)) {
        fs.list(inode, (_, number) -> pending.push(number));
      }
    }
  }

  /**
   * The regular files that have a content, each counted once. It is too low if other files have
   * hard links, which only the catalog accounts for.
   */
  public static long contents(ObjectSource objects, FileSystemManifest stored) throws IOException {
    FileNotes counts = new FileNotes();
    stored.notes().forEach(counts::read);
    long[] contents = {stored.files() - counts.absentFiles()};
    HardLinks.read(objects, stored.hardLinks(), paths -> contents[0] -= paths.size() - 1L);
    return Math.max(0, contents[0]);
  }
}
