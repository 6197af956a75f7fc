package io.intarsia.nightly.settings;

import io.intarsia.command.notify.Mail;
import io.intarsia.command.notify.NotifySettings;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.library.history.Retention;
import io.intarsia.library.reference.LocalPath;
import io.intarsia.remote.client.ServerAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Checks the values of settings, and spells them as the options of commands expect them. Each
 * method throws an exception whose message says what is wrong.
 */
public final class Values {
  static final String YES = "yes";
  static final String NO = "no";

  /** With the time to clean up, the job then ends before the next one is due. */
  private static final Duration MAX_JOB_TIME = Duration.ofHours(23);

  private Values() {}

  static boolean isNo(String text) {
    return Set.of(NO, "n", "false", "off", "0").contains(lower(text));
  }

  private static boolean isYes(String text) {
    return Set.of(YES, "y", "true", "on", "1").contains(lower(text));
  }

  private static String lower(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  private static IllegalArgumentException expected(String what, String text) {
    return new IllegalArgumentException("expected " + what + ", not '" + text + "'");
  }

  static String yesOrNo(String text) {
    if (!isYes(text) && !isNo(text)) {
      throw expected("true or false (or yes or no)", text);
    }
    return isYes(text) ? YES : NO;
  }

  public static boolean isTrue(String text) {
    return yesOrNo(text).equals(YES);
  }

  static String checkpoint(String text) {
    return isYes(text) || isNo(text) ? yesOrNo(text) : oneOf(text, YES, NO, "memory");
  }

  static String oneOf(String text, String... words) {
    if (!List.of(words).contains(lower(text))) {
      throw expected(String.join(" or ", words), text);
    }
    return lower(text);
  }

  static String count(String text) {
    if (!text.matches("\\d{1,9}")) {
      throw expected("a whole number", text);
    }
    return Integer.toString(Integer.parseInt(text));
  }

  static String policyId(String text) {
    if (!text.matches("[0-9a-f]{8}")) {
      throw expected("an ID from 'nightly --dry-run'", text);
    }
    return text;
  }

  static String positive(String text) {
    if (count(text).equals("0")) {
      throw expected("a number of at least 1", text);
    }
    return count(text);
  }

  /** A percentage, or {@code no}. */
  static String share(String text) {
    String number = text.replaceFirst("\\s*%$", "");
    if (isNo(number)) {
      return NO;
    }
    double percent = number.matches("\\d*\\.?\\d+") ? Double.parseDouble(number) : 0;
    if (percent <= 0 || percent > 100) {
      throw expected("a percentage such as 5%, or no", text);
    }
    return number + "%";
  }

  /** Like {@link #share}; {@code yes} selects the default. */
  static String sample(String text) {
    return isYes(text) && !text.equals("1") ? "5%" : share(text);
  }

  static String rate(String text) {
    String word = text.replace(" ", "");
    if (word.isEmpty() || isNo(word)) {
      return "";
    }
    Converters.rate(word);
    return word;
  }

  static String size(String text) {
    String word = text.replace(" ", "");
    Sizes.parseLong(word);
    return word;
  }

  static String timeout(String text) {
    return Durations.brief(Durations.parse(text));
  }

  static String jobTimeout(String text) {
    if (Durations.parse(text).compareTo(MAX_JOB_TIME) > 0) {
      throw expected("at most 23h", text);
    }
    return timeout(text);
  }

  static String zone(String text) {
    return Retention.zone(text).getId();
  }

  static String store(String text) throws IOException {
    if (ServerAddress.parse(text) != null) {
      return text;
    }
    return LocalPath.ofStore(Path.of(required(text))).toAbsolutePath().normalize().toString();
  }

  static String optionalStore(String text) throws IOException {
    return text.isEmpty() || isNo(text) ? "" : store(text);
  }

  /** The job has no meaningful working directory, and no shell expands a tilde. */
  static void requireAbsolute(String text, boolean acceptsAddress) {
    if (!text.startsWith("/") && !(acceptsAddress && text.matches("[^/]*:.*"))) {
      // The text is not quoted, because it may be a key or a password instead of its file.
      throw new IllegalArgumentException(
          "expected an absolute path"
              + (acceptsAddress ? " or a remote location with a colon" : ""));
    }
  }

  static String optional(String text) {
    return isNo(text) ? "" : text;
  }

  static String required(String text) {
    if (text.isEmpty()) {
      throw new IllegalArgumentException("the value is empty");
    }
    return text;
  }

  static String url(String text) throws IOException {
    if (!text.isEmpty()) {
      NotifySettings.address(text, "https://monitor.example.org/abc", "http", "https");
    }
    return text;
  }

  static String mailServer(String text) throws IOException {
    NotifySettings.address(text, "smtp://mail.example.org:587", "smtp", "smtps");
    return text;
  }

  static String mailAddress(String text) throws IOException {
    Mail.of(List.of(text), text, "smtp://localhost", null);
    return text;
  }
}
