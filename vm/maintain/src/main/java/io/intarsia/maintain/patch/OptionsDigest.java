package io.intarsia.maintain.patch;

import io.intarsia.catalog.PatchOption.Kind;
import io.intarsia.library.status.ImageOptions;
import java.util.List;
import java.util.stream.Stream;

/**
 * The options of an attempt, with a field for each, so that a later run can tell a corrected option
 * from a dropped one. See docs/internals/formats/record.md.
 */
record OptionsDigest(String text) {
  private static final List<Kind> KINDS =
      Stream.of(Kind.values()).filter(kind -> kind != Kind.EXCLUDE).toList();
  private static final int FIELD_DIGITS = 16;
  private static final String DEFAULT = "0".repeat(FIELD_DIGITS - 1);
  private static final String ALL_DEFAULTS = "0".repeat(FIELD_DIGITS * KINDS.size());

  /**
   * @param effective the options that apply to the image
   * @param given those of the command line
   */
  static OptionsDigest of(ImageOptions effective, ImageOptions given) {
    StringBuilder text = new StringBuilder();
    for (Kind kind : KINDS) {
      List<String> values = effective.values(kind);
      text.append(given.entries().stream().anyMatch(each -> each.option().kind() == kind) ? 1 : 0);
      text.append(
          values.isEmpty() ? DEFAULT : Attempt.digest(String.join("\0", values)),
          0,
          DEFAULT.length());
    }
    return new OptionsDigest(ALL_DEFAULTS.contentEquals(text) ? "" : text.toString());
  }

  /**
   * Whether a rejection under the earlier options still stands: they were the same, or had one that
   * has been dropped. A digest without fields may have had any.
   */
  boolean upholds(OptionsDigest earlier) {
    return earlier.fields().length() != ALL_DEFAULTS.length()
        || KINDS.stream().allMatch(kind -> value(kind).equals(earlier.value(kind)))
        || KINDS.stream().anyMatch(kind -> drops(kind, earlier));
  }

  private boolean drops(Kind kind, OptionsDigest earlier) {
    boolean skipsCheck =
        switch (kind) {
          case TEST, RUN, REJECT_FINDINGS -> value(kind).equals(DEFAULT);
          case NO_BOOT -> !value(kind).equals(DEFAULT);
          case FIRMWARE, IGNOREFILE, VEX, SECURITY, EXCLUDE -> false;
        };
    return !value(kind).equals(earlier.value(kind))
        && (skipsCheck || (earlier.isGiven(kind) && !isGiven(kind)));
  }

  private boolean isGiven(Kind kind) {
    return fields().charAt(KINDS.indexOf(kind) * FIELD_DIGITS) == '1';
  }

  private String value(Kind kind) {
    int start = KINDS.indexOf(kind) * FIELD_DIGITS;
    return fields().substring(start + 1, start + FIELD_DIGITS);
  }

  private String fields() {
    return text.isEmpty() ? ALL_DEFAULTS : text;
  }
}
