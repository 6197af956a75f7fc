package io.intarsia.maintain.rebase.changes;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.PagedSource;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.ExtentSource;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystems;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.library.Library;
import io.intarsia.library.guest.Fstab;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.library.tree.VersionSystems;
import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.ImageFile;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.disk.Part;
import io.intarsia.maintain.rebase.files.StateFile;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.layout.GuestSystem;
import io.intarsia.maintain.rebase.layout.GuestVolume;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The immutable and append-only flags of a system's files, by path. Stored trees lack them, so they
 * are read from the stored disk.
 */
record FileLocks(Map<String, Integer> flags) {
  private static final int ALL = FileSystem.IMMUTABLE | FileSystem.APPEND_ONLY;
  private static final int CACHE_BYTES = 8 << 20;

  static FileLocks read(Library library, OpenTrees trees, GuestSystem system) throws IOException {
    FileLocks locks = new FileLocks(new TreeMap<>());
    try (ByteSource disk = library.openDisk(system.version(), 0)) {
      for (Map.Entry<String, GuestVolume> mount : system.layout().mounts().entrySet()) {
        GuestVolume volume = mount.getValue();
        Part part = Part.of(volume.details(), 0);
        if (part != null && volume.hasFiles() && volume.type().matches("ext[234]|xfs|btrfs")) {
          ByteSource source = new PagedSource(open(disk, part), CACHE_BYTES);
          FileSystem files = FileSystems.recognise(source).orElseThrow().open(source);
          Inode top = find(files, top(files, trees, system, mount.getKey()));
          if (top != null) {
            String directory = SystemFiles.normalize(RawText.encode(mount.getKey()));
            locks.visit(files, top, directory, new HashSet<>());
          }
        }
      }
    }
    return locks;
  }

  private static ByteSource open(ByteSource disk, Part part) throws IOException {
    return ExtentSource.of(
        disk,
        part.name(),
        part.length(),
        visitor -> {
          long offset = 0;
          for (Part.Piece piece : part.pieces()) {
            visitor.extent(new Extent(offset, piece.length(), Extent.Kind.PLAIN, piece.offset()));
            offset += piece.length();
          }
        });
  }

  /** The directory of a file system that is mounted at a mount point. */
  private static String top(FileSystem files, OpenTrees trees, GuestSystem system, String mount)
      throws IOException {
    if (mount.equals("/")) {
      var root = Objects.requireNonNull(VersionSystems.of(trees.version(system.version())).root());
      return RawText.encode(Objects.requireNonNullElse(root.directory(), ""));
    }
    Fstab.Line line = system.layout().fstab().get(mount);
    String subvolume = line == null ? null : line.subvolume();
    return subvolume != null
        ? RawText.encode(subvolume)
        : SystemFiles.text(Objects.requireNonNullElse(files.defaultRoot(), new byte[0]));
  }

  private static @Nullable Inode find(FileSystem files, String path) throws IOException {
    Inode inode = files.root();
    for (String name : path.split("/", -1)) {
      if (!name.isEmpty()) {
        Long number = children(files, inode).get(name);
        if (number == null) {
          return null;
        }
        inode = files.inode(number);
      }
    }
    return inode;
  }

  private static Map<String, Long> children(FileSystem files, Inode inode) throws IOException {
    Map<String, Long> children = new HashMap<>();
    if (inode.type() == FileType.DIRECTORY) {
      files.list(inode, (name, number) -> children.put(SystemFiles.text(name), number));
    }
    return children;
  }

  private void visit(FileSystem files, Inode directory, String path, Set<Long> above)
      throws IOException {
    if (above.size() > SystemFiles.MAX_DEPTH || !above.add(directory.number())) {
      return;
    }
    for (Map.Entry<String, Long> child : children(files, directory).entrySet()) {
      Inode inode = files.inode(child.getValue());
      int locks = files.locks(inode);
      if (locks != 0 || inode.type() == FileType.DIRECTORY) {
        String below = path + "/" + child.getKey();
        if (!StateFile.isExcluded(below)) {
          if (locks != 0) {
            flags.put(below, locks);
          }
          if (inode.type() == FileType.DIRECTORY) {
            visit(files, inode, below, above);
          }
        }
      }
    }
    above.remove(directory.number());
  }

  int of(String path) {
    return flags.getOrDefault(path, 0);
  }

  /** These, with the flags that the base has set or cleared. */
  FileLocks merge(FileLocks common, FileLocks theirs) {
    Map<String, Integer> merged = new TreeMap<>(flags);
    merged.putAll(theirs.flags);
    merged.replaceAll((path, _) -> {
      int changed = common.of(path) ^ theirs.of(path);
      return (of(path) & ~changed) | (theirs.of(path) & changed);
    });
    merged.values().removeIf(locks -> locks == 0);
    return new FileLocks(merged);
  }

  /** Sets or clears the flags of those files that exist. */
  void apply(ImageFiles files, boolean isLocked) throws IOException {
    for (String path : flags.keySet()) {
      if (files.isFile(path) || files.isDirectory(path)) {
        try (ImageFile file = files.open(path)) {
          long old = file.flags();
          long wanted = (old & ~ALL) | (isLocked ? of(path) : 0);
          if (wanted != old) {
            file.call(Call.FLAGS, wanted);
          }
        }
      }
    }
  }
}
