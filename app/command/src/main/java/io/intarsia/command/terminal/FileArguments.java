package io.intarsia.command.terminal;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.NameBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Validates local file names given by the user. */
public final class FileArguments {
  private FileArguments() {}

  /**
   * Converts a name to a path.
   *
   * @throws LibraryException if the name is empty, which would mean the working directory, or
   *     contains bytes that the JVM cannot pass to the system
   */
  public static Path path(String name) throws LibraryException {
    if (name.isEmpty()) {
      throw new LibraryException("the file or directory name is empty; specify a path");
    }
    if (NameBytes.hasEscapes(name)) {
      throw new LibraryException(
          "the file name is not valid UTF-8; rename the file, or use a link to it");
    }
    return Path.of(name);
  }

  public static Path imageFile(String name) throws IOException {
    Path file = path(name);
    if (Files.isDirectory(file)) {
      throw new LibraryException(
          name + ": is a directory; specify an image file or a block device");
    }
    if (!Files.exists(file)) {
      throw new NoSuchFileException(name);
    }
    return file;
  }

  /** Refuses an output that is an input, under any of its names, as {@code cp} does. */
  public static void requireDistinct(Path output, @Nullable Path input) throws IOException {
    if (input != null
        && Files.isRegularFile(input)
        && Files.exists(output)
        && Files.isSameFile(input, output)) {
      throw new LibraryException(
          "the output '%s' and the input '%s' are the same file; specify another output"
              .formatted(output, input));
    }
  }
}
