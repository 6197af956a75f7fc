package io.intarsia.interop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** XFS in files, made by mkfs.xfs. */
public final class XfsImages {
  private XfsImages() {}

  /**
   * Creates a file system from a tree of files, directories and links with plain names. Needs no
   * root.
   *
   * @param options for mkfs.xfs, separated by spaces
   */
  public static Path make(Path file, String options, Path tree, long bytes) throws IOException {
    Path proto = Files.writeString(Path.of(file + ".proto"), "/\n0 0\n" + proto(tree));
    Images.resize(Files.exists(file) ? file : Files.createFile(file), bytes);
    List<Object> command = new ArrayList<>(List.of("mkfs.xfs", "-q", "-f", "-K", "--unsupported"));
    command.addAll(Arrays.asList((Object[]) options.split(" ", -1)));
    command.addAll(List.of("-p", proto, file));
    Tool.run(command.toArray());
    return file;
  }

  /** The prototype file's lines for a directory, starting with its own attributes. */
  private static String proto(Path directory) throws IOException {
    StringBuilder lines = new StringBuilder(attributes("d", directory)).append('\n');
    try (Stream<Path> children = Files.list(directory)) {
      children.sorted().forEach(child -> lines.append(child.getFileName()).append(line(child)));
    }
    return lines.append("$\n").toString();
  }

  private static String line(Path child) {
    try {
      if (Files.isSymbolicLink(child)) {
        return " l--777 %s %s %s\n"
            .formatted(
                Files.getAttribute(child, "unix:uid", LinkOption.NOFOLLOW_LINKS),
                Files.getAttribute(child, "unix:gid", LinkOption.NOFOLLOW_LINKS),
                Files.readSymbolicLink(child));
      }
      return Files.isDirectory(child)
          ? " " + proto(child)
          : " " + attributes("-", child) + " " + child + "\n";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String attributes(String type, Path file) throws IOException {
    return "%s--%o %s %s"
        .formatted(
            type,
            (int) Files.getAttribute(file, "unix:mode") & 0777,
            Files.getAttribute(file, "unix:uid"),
            Files.getAttribute(file, "unix:gid"));
  }
}
