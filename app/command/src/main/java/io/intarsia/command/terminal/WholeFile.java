package io.intarsia.command.terminal;

import io.intarsia.library.checkout.OutputGuard;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * A file that appears under its name, in place of an older one, when it is whole and durable. Until
 * then it has a name that Spark and {@code *.csv} ignore. Only its owner may read it.
 */
public final class WholeFile implements AutoCloseable {
  private static final String PREFIX = ".intarsia-";
  private static final String SUFFIX = ".tmp";

  private final Path file;
  private final Path unfinished;
  private final FileChannel channel;

  public WholeFile(Path file) throws IOException {
    this.file = file;
    unfinished = Files.createTempFile(file.toAbsolutePath().getParent(), PREFIX, SUFFIX);
    channel = FileChannel.open(unfinished, StandardOpenOption.WRITE);
  }

  /** Whether a name is that of a file that was not finished. */
  public static boolean isUnfinished(String name) {
    return name.startsWith(PREFIX) && name.endsWith(SUFFIX);
  }

  /** Takes the bytes. */
  public FileChannel channel() {
    return channel;
  }

  /** Gives the file its name. */
  public void finish() throws IOException {
    channel.force(false);
    channel.close();
    OutputGuard.requireUnused(file);
    Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Deletes the file if it was not finished. */
  @Override
  public void close() throws IOException {
    try {
      channel.close();
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }
}
