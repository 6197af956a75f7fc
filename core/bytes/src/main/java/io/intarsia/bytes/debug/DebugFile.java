package io.intarsia.bytes.debug;

import io.intarsia.bytes.linux.Linux;
import io.intarsia.bytes.linux.LinuxAbi;
import io.intarsia.bytes.text.ControlCharacters;
import java.io.Closeable;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.text.MessageFormat;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Appends each entry to a private file with one write, so that threads and processes can share the
 * file. It is not registered with the JDK, so libraries cannot log to it.
 */
final class DebugFile implements System.Logger, Closeable {
  /** A forgotten log must not fill the disk that holds the store. */
  static final long MAX_BYTES = 100L << 20;

  private static final int O_PATH = 0x200000;
  private static final int GROUP_AND_OTHERS = 0b111_111;
  private static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

  private final Path path;
  private final int descriptor;

  /** An interrupt would close a channel. */
  private final FileOutputStream out;

  private final Consumer<IOException> onLoss;
  private final AtomicBoolean hasLost = new AtomicBoolean();

  private DebugFile(Path path, int descriptor, Consumer<IOException> onLoss) throws IOException {
    this.path = path;
    this.descriptor = descriptor;
    this.onLoss = onLoss;
    Path opened = opened().toPath();
    if (!Files.isRegularFile(opened)
        || (int) Files.getAttribute(opened, "unix:uid") != Linux.geteuid()
        || ((int) Files.getAttribute(opened, "unix:mode") & GROUP_AND_OTHERS) != 0) {
      throw new FileSystemException(
          path.toString(), null, "not a regular file that only this user can access");
    }
    this.out = new FileOutputStream(opened(), true);
  }

  static DebugFile open(Path path, Consumer<IOException> onLoss) throws IOException {
    try {
      Files.createFile(
          path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    } catch (FileAlreadyExistsException e) {
      // It is checked once it is open, when nobody can replace it.
    }
    int descriptor = Linux.open(path, O_PATH | LinuxAbi.O_NOFOLLOW);
    if (descriptor < 0) {
      throw Linux.failure(path, descriptor);
    }
    try {
      return new DebugFile(path, descriptor, onLoss);
    } catch (IOException e) {
      Linux.close(descriptor);
      throw e;
    }
  }

  private File opened() {
    return new File("/proc/self/fd/" + descriptor);
  }

  @Override
  public String getName() {
    return path.toString();
  }

  @Override
  public boolean isLoggable(Level level) {
    return level != Level.OFF;
  }

  @Override
  public void log(
      Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... values) {
    append(values == null ? format : MessageFormat.format(format, values), "");
  }

  @Override
  public void log(
      Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable error) {
    append(message, error == null ? "" : ": " + DebugValues.stackTrace(error));
  }

  private void append(String message, String trace) {
    String entry =
        "%s %s/%s %s%s\n"
            .formatted(
                TIME.format(Instant.now()),
                ProcessHandle.current().pid(),
                Thread.currentThread().threadId(),
                ControlCharacters.replace(message, "\\u%04x"::formatted),
                trace);
    try {
      if (opened().length() >= MAX_BYTES) {
        throw new IOException("it has reached " + (MAX_BYTES >> 20) + " MiB");
      }
      out.write(entry.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      if (!hasLost.getAndSet(true)) {
        onLoss.accept(e);
      }
    }
  }

  @Override
  public void close() throws IOException {
    Linux.close(descriptor);
    out.close();
  }
}
