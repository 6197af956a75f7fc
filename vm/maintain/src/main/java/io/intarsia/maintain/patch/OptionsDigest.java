package io.intarsia.maintain.patch;

import io.intarsia.catalog.PatchOption.Kind;
import io.intarsia.library.status.ImageOptions;
import io.intarsia.maintain.patch.PatchOperations.Setting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The options of an attempt, with a named field for each, so that a later run can tell a corrected
 * option from a dropped one. See docs/internals/formats/record.md.
 */
record OptionsDigest(String text) {
  private static final int NAME_DIGITS = 4;
  private static final int VALUE_DIGITS = 9;
  private static final int FIELD_DIGITS = NAME_DIGITS + 1 + VALUE_DIGITS;
  private static final Field DEFAULT = new Field(false, "0".repeat(VALUE_DIGITS));

  /** Release 0.9.0 stored a field of 16 digits for each of these, without names. */
  private static final List<String> POSITIONS =
      List.of(
          "TEST", "RUN", "NO_BOOT", "FIRMWARE", "REJECT_FINDINGS", "IGNOREFILE", "VEX", "SECURITY");

  private static final int POSITION_DIGITS = 16;

  /**
   * @param isGiven whether the option was on the command line
   */
  private record Field(boolean isGiven, String value) {
    static Field at(String text, int start) {
      return new Field(
          text.charAt(start) == '1', text.substring(start + 1, start + 1 + VALUE_DIGITS));
    }
  }

  /**
   * @param effective the options that apply to the image
   * @param given those of the command line
   */
  static OptionsDigest of(ImageOptions effective, ImageOptions given) {
    StringBuilder text = new StringBuilder();
    for (Kind kind : Kind.values()) {
      List<String> values = effective.values(kind);
      boolean isGiven = given.entries().stream().anyMatch(each -> each.option().kind() == kind);
      if (kind != Kind.EXCLUDE && (isGiven || !values.isEmpty())) {
        String value = values.isEmpty() ? DEFAULT.value : Attempt.digest(String.join("\0", values));
        text.append(key(kind.name())).append(isGiven ? 1 : 0).append(value, 0, VALUE_DIGITS);
      }
    }
    return new OptionsDigest(text.toString());
  }

  /** Adds the {@link PatchOperations#settings}. None is a check, so none can be dropped. */
  OptionsDigest with(Map<Setting, String> settings) {
    StringBuilder all = new StringBuilder(text);
    new TreeMap<>(settings)
        .forEach((setting, value) ->
            all.append(key(setting.name()))
                .append(0)
                .append(Attempt.digest(value), 0, VALUE_DIGITS));
    return new OptionsDigest(all.toString());
  }

  private static String key(String name) {
    return Attempt.digest(name).substring(0, NAME_DIGITS);
  }

  boolean isSameAs(OptionsDigest other) {
    return isKnown() && other.isKnown() && fields().equals(other.fields());
  }

  /**
   * Whether a rejection under the earlier options still stands: they were the same, or had one that
   * has been dropped. A digest without fields may have had any.
   */
  boolean upholds(OptionsDigest earlier) {
    return !earlier.isKnown()
        || hasValuesOf(earlier)
        || Stream.of(Kind.values()).anyMatch(kind -> drops(kind, field(kind), earlier.field(kind)));
  }

  /** Whether the values are the same, wherever they came from. */
  boolean hasValuesOf(OptionsDigest other) {
    return other.isKnown()
        && Stream.<Enum<?>>concat(Stream.of(Kind.values()), Stream.of(Setting.values()))
            .allMatch(option -> field(option).value.equals(other.field(option).value));
  }

  private static boolean drops(Kind kind, Field now, Field earlier) {
    boolean skipsCheck =
        switch (kind) {
          case TEST, RUN, REJECT_FINDINGS -> now.value.equals(DEFAULT.value);
          case NO_BOOT -> !now.value.equals(DEFAULT.value);
          case FIRMWARE, IGNOREFILE, VEX, SECURITY, EXCLUDE -> false;
        };
    return !now.value.equals(earlier.value) && (skipsCheck || (earlier.isGiven && !now.isGiven));
  }

  private boolean isPositional() {
    return text.length() == POSITIONS.size() * POSITION_DIGITS;
  }

  private boolean isKnown() {
    return isPositional() || text.length() % FIELD_DIGITS == 0;
  }

  private Field field(Enum<?> option) {
    return fields().getOrDefault(key(option.name()), DEFAULT);
  }

  /** Those that differ from the default, by key. */
  private Map<String, Field> fields() {
    Map<String, Field> fields = new HashMap<>();
    if (isPositional()) {
      for (int i = 0; i < POSITIONS.size(); i++) {
        fields.put(key(POSITIONS.get(i)), Field.at(text, i * POSITION_DIGITS));
      }
    } else {
      for (int at = 0; at + FIELD_DIGITS <= text.length(); at += FIELD_DIGITS) {
        fields.put(text.substring(at, at + NAME_DIGITS), Field.at(text, at + NAME_DIGITS));
      }
    }
    fields.values().removeIf(DEFAULT::equals);
    return fields;
  }
}
