package io.intarsia.server.page;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.reference.NameBytes;
import io.intarsia.library.tree.FileTree;
import io.intarsia.library.tree.TreeEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A row of a directory listing.
 *
 * @param name as {@link NameBytes} writes it; a chain of single subdirectories is joined into one
 *     name
 */
public record FileRow(String name, TreeEntry entry) {
  private static final int MAX_JOINED = 8;

  static FileRow of(TreeEntry entry) {
    return new FileRow(NameBytes.decode(entry.name()), entry);
  }

  /** Joins subdirectories into this row while each is the only entry of its parent. */
  FileRow joined(FileTree tree) throws IOException {
    StringBuilder names = new StringBuilder(name);
    TreeEntry last = entry;
    for (int i = 1; i < MAX_JOINED && last.type() == FileType.DIRECTORY; i++) {
      List<TreeEntry> below = new ArrayList<>(2);
      tree.directory(last)
          .list(
              0,
              child -> {
                below.add(child);
                return below.size() < 2;
              });
      if (below.size() != 1 || below.getFirst().type() != FileType.DIRECTORY) {
        break;
      }
      last = below.getFirst();
      names.append('/').append(NameBytes.decode(last.name()));
    }
    return new FileRow(names.toString(), last);
  }

  public boolean isDirectory() {
    return entry.type() == FileType.DIRECTORY;
  }

  /** The text for the size column. */
  public String size() {
    return switch (entry.type()) {
      case FILE -> Shown.size(entry.size());
      case CHARACTER_DEVICE, BLOCK_DEVICE -> entry.deviceMajor() + ", " + entry.deviceMinor();
      case DIRECTORY, SYMLINK, FIFO, SOCKET -> "";
    };
  }

  /** A symbolic link's target; otherwise "". */
  public String target() {
    byte[] target = entry.target();
    if (target == null) {
      return "";
    }
    return target.length == 0 ? "(encrypted)" : Shown.name(NameBytes.decode(target));
  }
}
