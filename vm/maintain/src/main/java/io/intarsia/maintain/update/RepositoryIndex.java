package io.intarsia.maintain.update;

import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.maintain.agent.RawText;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The state of the file that changes with everything in a repository, such as {@code InRelease}.
 *
 * @param name its URL if the host can fetch the same file; otherwise a name that only images with
 *     the same source settings share
 */
record RepositoryIndex(String name, String digest) {
  static final int MAX_BYTES = 16 << 20;

  /** A repository inside the image, which cannot change without it. */
  static final RepositoryIndex LOCAL = new RepositoryIndex("local", "-");

  /** Debian signs unchanged files again several times a day. */
  private static final Pattern RENEWED = Pattern.compile("(?m)^(Date|Valid-Until):.*");

  private static final String SIGNATURE = "\n-----BEGIN PGP SIGNATURE-----";
  private static final Pattern EXPIRY = Pattern.compile("(?m)^Valid-Until: *(.*)");

  static RepositoryIndex of(String name, String content) {
    int end = content.indexOf(SIGNATURE);
    String lasting = RENEWED.matcher(end < 0 ? content : content.substring(0, end)).replaceAll("");
    return new RepositoryIndex(
        name, HexFormat.of().formatHex(MessageDigests.sha256().digest(RawText.bytes(lasting))));
  }

  boolean isUrl() {
    return name.matches("https?://.*");
  }

  /** Whether apt may refuse the file because of its age. */
  static boolean mayHaveExpired(String content) {
    Matcher expiry = EXPIRY.matcher(content);
    try {
      return expiry.find()
          && ZonedDateTime.parse(
                  expiry.group(1).strip().replace("UTC", "GMT"),
                  DateTimeFormatter.RFC_1123_DATE_TIME)
              .toInstant()
              .isBefore(Instant.now());
    } catch (DateTimeParseException e) {
      return true;
    }
  }
}
