package io.intarsia.bytes.debug;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Collectors;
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

  private static final int MAX_CALLERS = 4;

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
    write("", message, values, null, null);
  }

  /** Logs an error that the caller does not pass on, with a message such as "cannot read {}". */
  public static void ignored(String message, Throwable error, @Nullable Object... values) {
    write("ignored: ", message, values, error, null);
  }

  /** Logs an error after which the caller tries again. */
  public static void retry(String message, Throwable error, @Nullable Object... values) {
    write("retrying: ", message, values, error, null);
  }

  /** Logs an error that ends a command, a request or a job, with its stack trace. */
  public static void failed(String message, Throwable error, @Nullable Object... values) {
    write("failed: ", message, values, null, error);
  }

  /** The time since a reading of {@link System#nanoTime}. */
  public static Duration since(long startNanos) {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  /** A value that tells which code has called. It is costly, so check {@link #isOn} first. */
  public static Name callers() {
    return name(
        StackWalker.getInstance()
            .walk(frames ->
                frames
                    .map(StackWalker.StackFrame::getClassName)
                    .filter(type -> type.matches("io\\.intarsia\\.(?!bytes\\.).*"))
                    .map(type -> type.replaceAll(".*\\.|\\$.*", ""))
                    .distinct()
                    .limit(MAX_CALLERS)
                    .collect(Collectors.joining(" < "))));
  }

  private static void write(
      String prefix,
      String message,
      @Nullable Object[] values,
      @Nullable Throwable summarized,
      @Nullable Throwable traced) {
    Logger logger = file;
    if (logger == null) {
      return;
    }
    try {
      String reason = summarized == null ? "" : ": " + DebugValues.of(summarized);
      logger.log(Level.DEBUG, prefix + DebugValues.format(message, values) + reason, traced);
    } catch (OutOfMemoryError e) {
      // The caller may be recovering from the same error.
    }
  }
}
