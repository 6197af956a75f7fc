package io.intarsia.server.page;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.reference.NameBytes;
import io.intarsia.library.tree.FileTree;
import io.intarsia.library.tree.TreeEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A line of a directory's page.
 *
 * @param name as {@link NameBytes} writes it; of directories that hold only one directory, all
 *     their names in a row
 */
public record FileRow(String name, TreeEntry entry) {
  private static final int MOST_IN_ONE = 8;

  static FileRow of(TreeEntry entry) {
    return new FileRow(NameBytes.decode(entry.name()), entry);
  }

  /** The same with the directories below, as long as each is all that the one above holds. */
  FileRow joined(FileTree tree) throws IOException {
    StringBuilder names = new StringBuilder(name);
    TreeEntry last = entry;
    for (int i = 1; i < MOST_IN_ONE && last.type() == FileType.DIRECTORY; i++) {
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

  /** What stands in the column of sizes. */
  public String size() {
    return switch (entry.type()) {
      case FILE -> Shown.size(entry.size());
      case CHARACTER_DEVICE, BLOCK_DEVICE -> entry.deviceMajor() + ", " + entry.deviceMinor();
      case DIRECTORY, SYMLINK, FIFO, SOCKET -> "";
    };
  }

  /** Of a symbolic link, else "". */
  public String target() {
    byte[] target = entry.target();
    if (target == null) {
      return "";
    }
    return target.length == 0 ? "(encrypted)" : Shown.name(NameBytes.decode(target));
  }
}
