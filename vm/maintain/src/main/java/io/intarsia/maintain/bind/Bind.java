package io.intarsia.maintain.bind;

import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.agent.Confinement.BoundFile;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.RawText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A copy, in memory, of a host's file or directory.
 *
 * @param path where the image's programs find it
 * @param files parents first
 */
public record Bind(String path, List<BoundFile> files) {
  /** For all binds of an image. They are sent to the agent in one message. */
  private static final int MAX_BYTES = 4 << 20;

  private static final int MAX_FILES = 2000;

  /** Whether a text has the form {@code FILE:PATH}, with an absolute PATH. */
  public static boolean isValid(String text) {
    return text.matches("\\P{Cntrl}+:/\\P{Cntrl}+");
  }

  /** Reads a {@linkplain #isValid valid} {@code FILE:PATH}. Symbolic links are followed. */
  public static Bind read(String text) throws IOException {
    int colon = text.lastIndexOf(":/");
    Path top = Path.of(text.substring(0, colon));
    List<BoundFile> files = new ArrayList<>();
    Bind bind = new Bind(text.substring(colon + 1), files);
    try (Stream<Path> all = Files.walk(top, FileVisitOption.FOLLOW_LINKS)) {
      for (Path each : all.limit(MAX_FILES + 1).toList()) {
        files.add(readFile(top, each));
        requireSmall(List.of(bind));
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    return bind;
  }

  private static BoundFile readFile(Path top, Path file) throws IOException {
    String name = file.equals(top) ? "" : "/" + RawText.encode(top.relativize(file));
    int permissions = (Integer) Files.getAttribute(file, "unix:mode") & 0777;
    if (Files.isDirectory(file)) {
      return new BoundFile(name, FileStatus.DIRECTORY | permissions, "");
    } else if (!file.equals(top) && !Files.isRegularFile(file)) { // the top may be a pipe
      throw new LibraryException("cannot bind " + file + ": it is not a regular file");
    }
    try (InputStream in = Files.newInputStream(file)) {
      return new BoundFile(
          name, FileStatus.FILE | permissions, RawText.of(in.readNBytes(MAX_BYTES + 1)));
    }
  }

  /** Throws if the binds are too large for one image. */
  public static void requireSmall(List<Bind> binds) throws LibraryException {
    List<BoundFile> all = binds.stream().flatMap(each -> each.files.stream()).toList();
    if (all.size() > MAX_FILES
        || all.stream().mapToLong(each -> each.content().length()).sum() > MAX_BYTES) {
      throw new LibraryException(
          "cannot bind %s: the binds of an image are limited to %d MiB and %d files"
              .formatted(binds.getLast().path, MAX_BYTES >> 20, MAX_FILES));
    }
  }

  public boolean isDirectory() {
    return (files.getFirst().mode() & FileStatus.TYPE_BITS) == FileStatus.DIRECTORY;
  }
}
