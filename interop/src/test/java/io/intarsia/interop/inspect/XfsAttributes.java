package io.intarsia.interop.inspect;

import io.intarsia.bytes.file.FileSource;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystemReader;
import io.intarsia.formats.filesystem.FileSystems;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.Xattr;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Set;
import java.util.TreeSet;

/**
 * The extended attributes of a directory and its entries, one per line: file name, attribute name
 * and hexadecimal value.
 */
final class XfsAttributes {
  private XfsAttributes() {}

  static Set<String> ofKernel(Path point) {
    TreeSet<String> lines = new TreeSet<>();
    Tool dump = Tool.run("getfattr", "-R", "-d", "-m", "-", "-e", "hex", "--absolute-names", point);
    String file = "";
    for (String line : dump.text().split("\n", -1)) {
      if (line.startsWith("# file: ")) {
        file = Path.of(line.substring(8)).getFileName().toString();
      } else if (!line.isBlank()) {
        lines.add(file + " " + (line.contains("=") ? line : line + "=0x"));
      }
    }
    return lines;
  }

  /** Reads the attributes under {@code /attributes} with Intarsia's reader. */
  static Set<String> ofReader(Path image) throws IOException {
    TreeSet<String> lines = new TreeSet<>();
    try (FileSource source = FileSource.open(image)) {
      FileSystemReader reader = FileSystems.recognise(source).orElseThrow();
      FileSystem fileSystem = reader.open(source);
      fileSystem.list(
          fileSystem.root(),
          (name, number) -> {
            if (new String(name, StandardCharsets.US_ASCII).equals("attributes")) {
              Inode inode = fileSystem.inode(number);
              add(fileSystem, "attributes", inode, lines);
              fileSystem.list(
                  inode,
                  (child, childNumber) ->
                      add(
                          fileSystem,
                          new String(child, StandardCharsets.US_ASCII),
                          fileSystem.inode(childNumber),
                          lines));
            }
          });
    }
    return lines;
  }

  private static void add(FileSystem fileSystem, String file, Inode inode, Set<String> lines)
      throws IOException {
    for (Xattr xattr : fileSystem.xattrs(inode)) {
      String name = new String(xattr.name(), StandardCharsets.US_ASCII);
      lines.add(file + " " + name + "=0x" + HexFormat.of().formatHex(xattr.value()));
    }
  }
}
