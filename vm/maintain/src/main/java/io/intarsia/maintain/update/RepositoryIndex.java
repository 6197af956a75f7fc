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

/** The file that changes with everything in a repository, such as {@code InRelease}. */
record RepositoryIndex(String content) {
  static final int MAX_BYTES = 16 << 20;

  private static final Pattern RENEWED = Pattern.compile("(?m)^(Date|Valid-Until):.*");
  private static final String SIGNATURE = "\n-----BEGIN PGP SIGNATURE-----";
  private static final Pattern EXPIRY = Pattern.compile("(?m)^Valid-Until: *(.*)");

  String digest() {
    return HexFormat.of().formatHex(MessageDigests.sha256().digest(RawText.bytes(content)));
  }

  /** Without dates and signature, which Debian renews several times a day. */
  RepositoryIndex lasting() {
    int end = content.indexOf(SIGNATURE);
    return new RepositoryIndex(
        RENEWED.matcher(end < 0 ? content : content.substring(0, end)).replaceAll(""));
  }

  /** Whether apt may refuse the file because of its age. */
  boolean mayHaveExpired() {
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
