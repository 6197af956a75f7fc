package io.intarsia.bytes;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The debug log of this process, which users attach to bug reports. Thread-safe; logging never
 * throws.
 *
 * <p>It accepts no free text, so that secrets and guest data cannot get in. A message must be a
 * string literal, which a test enforces, and {@link DebugValues} decides what is shown of a value.
 */
public final class DebugLog {
  /** The environment variable that names the file. */
  public static final String VARIABLE = "INTARSIA_DEBUG_LOG";

  private static volatile @Nullable DebugFile file;

  private DebugLog() {}

  /**
   * A name that may be logged, such as that of a VM, an image, a command or a file of the store.
   * Never use it for an address, a user's command or anything that was read from a guest.
   */
  public record Name(String text) {}

  /** See {@link Name}. */
  public static Name name(String text) {
    return new Name(text);
  }

  /** Starts to append to a file. {@code onLoss} is told of the first entry that is lost. */
  public static void open(Path path, Consumer<IOException> onLoss) throws IOException {
    close();
    file = DebugFile.open(path.toAbsolutePath(), onLoss);
  }

  /** Turns the log off. Nothing is buffered, so a process may exit without this. */
  public static void close() throws IOException {
    try (DebugFile _ = file) {
      file = null;
    }
  }

  /** Only hot paths and values that are costly to compute need this check. */
  public static boolean isOn() {
    return file != null;
  }

  /** The absolute path of the log, for child processes; null if it is off. */
  public static @Nullable String path() {
    Logger logger = file;
    return logger == null ? null : logger.getName();
  }

  /** Logs a message, with a value in place of each {@code {}}. */
  public static void event(String message, @Nullable Object... values) {
    Logger logger = file;
    if (logger != null) {
      logger.log(Level.DEBUG, DebugValues.format(message, values));
    }
  }

  /** Logs an error that the caller does not pass on, with a message such as "cannot read {}". */
  public static void ignored(String message, Throwable error, @Nullable Object... values) {
    failure("ignored: ", message, error, values);
  }

  /** Logs an error after which the caller tries again. */
  public static void retry(String message, Throwable error, @Nullable Object... values) {
    failure("retrying: ", message, error, values);
  }

  /** Logs an error that ends a command, a request or a job, with its stack trace. */
  public static void failed(String message, Throwable error, @Nullable Object... values) {
    Logger logger = file;
    if (logger != null) {
      logger.log(Level.DEBUG, "failed: " + DebugValues.format(message, values), error);
    }
  }

  /** The time since a reading of {@link System#nanoTime}. */
  public static Duration since(long startNanos) {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  private static void failure(
      String prefix, String message, Throwable error, @Nullable Object[] values) {
    Logger logger = file;
    if (logger != null) {
      logger.log(
          Level.DEBUG, prefix + DebugValues.format(message, values) + ": " + DebugValues.of(error));
    }
  }
}
