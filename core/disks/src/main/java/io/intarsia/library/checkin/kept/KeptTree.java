package io.intarsia.library.checkin.kept;

import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.EntryNames;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystemChanges;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.library.checkin.plan.KeptFiles;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryObject;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.manifest.HardLinks;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Walks the changed subtrees of a stored tree and keeps the entries that are still valid: those
 * whose name still refers to the same, unchanged inode.
 */
final class KeptTree {
  /** The limit for entries in changed directories. Beyond it, everything is listed again. */
  private static final int MAX_ENTRIES = 1 << 20;

  private final ObjectSource objects;
  private final FileSystemManifest stored;
  private final FileSystem now;
  private final FileSystem before;
  private final FileSystemChanges changes;
  private final KeptFiles kept = KeptFiles.some();
  private final ArrayDeque<DirectoryPair> common = new ArrayDeque<>();

  /** The inode numbers of the directories that were entered. */
  private final Map<Name, Long> entered = new HashMap<>();

  private long files;
  private long directories;
  private int entries;

  /** A directory that exists in both versions and has changes in or below it. */
  private record DirectoryPair(Inode now, Inode before, Fingerprint stored) {}

  private record Name(long directory, String name) {}

  KeptTree(
      ObjectSource objects,
      FileSystemManifest stored,
      FileSystem now,
      FileSystem before,
      FileSystemChanges changes) {
    this.objects = objects;
    this.stored = stored;
    this.now = now;
    this.before = before;
    this.changes = changes;
    this.files = stored.files();
    this.directories = stored.directories();
  }

  /** Finds the unchanged entries; null if there are too many or hard links make it uncertain. */
  @Nullable KeptFiles find() throws IOException {
    enter(new DirectoryPair(now.root(), before.root(), stored.root().requireDirectory()));
    while (!common.isEmpty()) {
      DirectoryPair directory = common.pop();
      Map<String, Long> names = names(now, directory.now);
      Map<String, Long> oldNames =
          changes.hasSameNames(directory.now.number()) ? names : names(before, directory.before);
      DirectoryObject.read(
          objects, directory.stored, entry -> take(directory, entry, names, oldNames));
      if (entries > MAX_ENTRIES) {
        return null;
      }
    }
    List<List<byte[]>> links = hardLinks();
    if (links == null) {
      return null;
    }
    kept.count(files, directories, links);
    return kept;
  }

  private void enter(DirectoryPair directory) {
    directories--;
    common.push(directory);
  }

  static Map<String, Long> names(FileSystem fs, Inode directory) throws IOException {
    Map<String, Long> names = new HashMap<>();
    boolean[] repeats = {false};
    try {
      fs.list(
          directory,
          (name, number) -> repeats[0] |= names.put(KeptFiles.key(name), number) != null);
    } catch (MalformedException e) {
      // The plan lists this directory too, finds the same entries, and reports the damage.
    }
    if (repeats[0]) {
      throw new MalformedException(fs.type(), "a directory contains a duplicate name");
    }
    return names;
  }

  private void take(
      DirectoryPair directory,
      DirectoryEntry entry,
      Map<String, Long> names,
      Map<String, Long> oldNames)
      throws IOException {
    entries++;
    String name = KeptFiles.key(entry.name());
    Long common = names.get(name);
    boolean sameInode = common != null && common.equals(oldNames.get(name));
    long number = sameInode && common != null ? common : 0;
    if (sameInode && changes.isSame(number) && isKnown(entry)) {
      kept.keep(directory.now.number(), entry);
    } else if (entry.type() == FileType.FILE) {
      files--;
    } else if (entry.type() == FileType.DIRECTORY) {
      Inode inode = sameInode ? directory(now, number) : null;
      Inode old = sameInode ? directory(before, number) : null;
      if (inode != null && old != null) {
        entered.put(new Name(directory.now.number(), name), number);
        enter(new DirectoryPair(inode, old, entry.requireDirectory()));
      } else {
        subtractSubtree(entry.requireDirectory());
      }
    }
  }

  /** Whether a stored entry has complete information. */
  private static boolean isKnown(DirectoryEntry entry) {
    return entry.type() != FileType.FILE || entry.content().kind() != ContentId.Kind.UNKNOWN;
  }

  private static @Nullable Inode directory(FileSystem fs, long number) throws IOException {
    try {
      Inode inode = fs.inode(number);
      return inode.type() == FileType.DIRECTORY ? inode : null;
    } catch (MalformedException e) {
      return null;
    }
  }

  /** Counts the contents of a stored directory that was deleted or moved. */
  private void subtractSubtree(Fingerprint directory) throws IOException {
    ArrayDeque<Fingerprint> removed = new ArrayDeque<>();
    removed.push(directory);
    while (!removed.isEmpty() && entries <= MAX_ENTRIES) {
      directories--;
      DirectoryObject.read(
          objects,
          removed.pop(),
          entry -> {
            entries++;
            if (entry.type() == FileType.FILE) {
              files--;
            } else if (entry.type() == FileType.DIRECTORY) {
              removed.push(entry.requireDirectory());
            }
          });
    }
  }

  /** The kept hard link groups; null if only some paths of a group are kept. */
  private @Nullable List<List<byte[]>> hardLinks() throws IOException {
    List<List<byte[]>> groups = new ArrayList<>();
    long root = now.root().number();
    boolean[] isSplit = {false};
    HardLinks.read(
        objects,
        stored.hardLinks(),
        paths -> {
          int keptPaths = 0;
          for (byte[] path : paths) {
            keptPaths += isKept(root, path) ? 1 : 0;
          }
          isSplit[0] |= keptPaths != 0 && keptPaths != paths.size();
          if (keptPaths == paths.size()) {
            groups.add(paths);
          }
        });
    return isSplit[0] ? null : groups;
  }

  /** Whether a stored path, or one of its ancestors, is kept. */
  private boolean isKept(long root, byte[] path) {
    Long directory = root;
    for (byte[] name : EntryNames.split(path)) {
      if (directory == null) {
        return false;
      }
      if (kept.get(directory, name) != null) {
        return true;
      }
      directory = entered.get(new Name(directory, KeptFiles.key(name)));
    }
    return false;
  }
}
