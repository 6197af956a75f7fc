package io.intarsia.bytes.debug;

import io.intarsia.bytes.linux.Errno;
import io.intarsia.bytes.linux.Linux;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What the debug log shows of a value. Strings, paths, URLs and all other types that can hold
 * arbitrary text are hidden. So are the messages of exceptions, which quote such text.
 */
final class DebugValues {
  private static final String HIDDEN = "*";
  private static final int MAX_NAME_LENGTH = 200;
  private static final int MAX_CAUSES = 8;
  private static final int MAX_FRAMES = 40;
  private static final int MAX_ERRNO = 133;
  private static final List<String> SYSTEM_ERRORS =
      IntStream.rangeClosed(1, MAX_ERRNO).mapToObj(Linux::strerror).toList();

  private DebugValues() {}

  static String format(String message, @Nullable Object[] values) {
    String[] parts = message.split("\\{}", values.length + 1);
    StringBuilder text = new StringBuilder(parts[0]);
    for (int i = 1; i < parts.length; i++) {
      text.append(of(values[i - 1])).append(parts[i]);
    }
    return text.toString();
  }

  static String of(@Nullable Object value) {
    return switch (value) {
      case null -> "none";
      case Integer _, Long _, Double _, Boolean _ -> value.toString();
      case Enum<?> constant -> constant.name();
      case Duration time -> time.toMillis() + " ms";
      case DebugLog.Name(String text) ->
          text.length() > MAX_NAME_LENGTH || text.contains(":") || text.contains("=")
              ? HIDDEN // an address or a connection string
              : text;
      case Collection<?> all -> all.stream().map(DebugValues::of).collect(Collectors.joining(" "));
      case Throwable error ->
          causes(error).stream()
              .map(each -> kind(each) + origin(each))
              .collect(Collectors.joining(", caused by "));
      default -> HIDDEN;
    };
  }

  static String stackTrace(Throwable error) {
    List<String> traces = new ArrayList<>();
    for (Throwable each : causes(error)) {
      StringBuilder trace = new StringBuilder(kind(each));
      StackTraceElement[] frames = each.getStackTrace();
      for (int i = 0; i < Math.min(frames.length, MAX_FRAMES); i++) {
        trace.append("\n    at ").append(frames[i]);
      }
      for (Throwable suppressed : each.getSuppressed()) {
        trace.append("\n  suppressed ").append(of(suppressed));
      }
      traces.add(trace.toString());
    }
    return String.join("\n  caused by ", traces);
  }

  private static List<Throwable> causes(Throwable error) {
    List<Throwable> all = new ArrayList<>();
    for (Throwable each = error; each != null && all.size() < MAX_CAUSES; each = each.getCause()) {
      all.add(each);
    }
    return all;
  }

  /** The class, and the operating system's error if the message states one. */
  private static String kind(Throwable error) {
    String message = String.valueOf(error.getMessage());
    return error.getClass().getSimpleName()
        + SYSTEM_ERRORS.stream()
            .filter(text -> Errno.states(message, text))
            .findFirst()
            .map(text -> " (" + text + ")")
            .orElse("");
  }

  private static String origin(Throwable error) {
    for (StackTraceElement frame : error.getStackTrace()) {
      if (frame.getClassName().startsWith("io.intarsia.")) {
        return " at " + frame.getFileName() + ":" + frame.getLineNumber();
      }
    }
    return "";
  }
}
