package io.intarsia.formats.filesystem.ntfs;

import static io.intarsia.formats.filesystem.ntfs.NtfsLayout.*;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.table.LongIntMap;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.FileSystemChanges.InodeVisitor;
import java.io.IOException;
import java.util.Arrays;

/**
 * Finds the junctions and symbolic links whose target has changed. Their own records need not have:
 * {@link LinkTargets} looks the target up, so renaming or deleting it is enough.
 */
final class ChangedLinks {
  private static final byte[] REPARSE_FILE = Names.utf16("$Reparse");

  private final Mft now;
  private final Mft before;
  private final FileKinds kinds;
  private final FileKinds oldKinds;
  private final LongIntMap compared = new LongIntMap();

  ChangedLinks(Mft now, Mft before) {
    this.now = now;
    this.before = before;
    this.kinds = new FileKinds(new LinkTargets(now));
    this.oldKinds = new FileKinds(new LinkTargets(before));
  }

  /** Compares the links in $Extend/$Reparse, the index of all reparse points. */
  void visitIndexed(Mft mft, InodeVisitor visitor) throws IOException {
    FileRecord extend = FileRecord.read(mft, RECORD_EXTEND);
    DirectoryIndex.Found found = new DirectoryIndex(extend).find(REPARSE_FILE, UpCase.read(mft));
    if (found == null) {
      throw extend.malformed("no index of reparse points");
    }
    DirectoryIndex.ofReparsePoints(FileRecord.read(mft, found.record()))
        .listTagsFrom(
            TAG_MOUNT_POINT,
            (_, key, at) -> {
              long number = LittleEndian.i64(key, at + REPARSE_KEY_REFERENCE) & REFERENCE_MASK;
              if (isLookedUp(LittleEndian.i32(key, at))
                  && compared.putIfAbsent(number, 0)
                  && differs(number)) {
                visitor.inode(number);
              }
            });
  }

  private static boolean isLookedUp(int tag) {
    return tag == TAG_MOUNT_POINT || tag == TAG_SYMLINK;
  }

  private boolean differs(long number) throws IOException {
    try {
      return !Arrays.equals(
          kinds.of(FileRecord.read(now, number)).target(),
          oldKinds.of(FileRecord.read(before, number)).target());
    } catch (MalformedException e) {
      return true;
    }
  }
}
