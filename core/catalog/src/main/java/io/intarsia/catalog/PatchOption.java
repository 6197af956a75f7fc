package io.intarsia.catalog;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * An option of {@code patch} that can differ from image to image.
 *
 * @param values empty for the default, which overrides a saved or inherited value like any other
 */
public record PatchOption(Kind kind, List<String> values) {
  /** The value of a flag that is set. */
  public static final String YES = "yes";

  public static final int MAX_DOCUMENTS = 100;

  private static final String TEXT = "[^\\x00]*";

  /** Records store these names. */
  public enum Kind {
    TEST(TEXT, 16),
    RUN(TEXT, 16),
    NO_BOOT(YES, 1),
    FIRMWARE("bios|uefi", 1),
    REJECT_FINDINGS("UNKNOWN|LOW|MEDIUM|HIGH|CRITICAL", 1),
    /** The contents of the files. */
    IGNOREFILE(TEXT, 128),
    /** The contents of the files. */
    VEX(TEXT, 128),
    SECURITY(YES, 1),
    /** The only one that is not inherited. */
    EXCLUDE(YES, 1);

    private final Pattern syntax;
    private final int maxSavedKibibytes;

    Kind(String syntax, int maxSavedKibibytes) {
      this.syntax = Pattern.compile(syntax);
      this.maxSavedKibibytes = maxSavedKibibytes;
    }

    /** The name on the command line, without the leading dashes. */
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean hasDocuments() {
      return this == IGNOREFILE || this == VEX;
    }
  }

  public PatchOption {
    values = List.copyOf(values);
    if (values.size() > (kind.hasDocuments() ? MAX_DOCUMENTS : 1)) {
      throw new IllegalArgumentException("--" + kind.word() + " is given too often");
    }
    if (!values.stream().allMatch(kind.syntax.asMatchPredicate())) {
      throw new IllegalArgumentException("--" + kind.word() + " has an invalid value");
    }
  }

  public static PatchOption of(Kind kind, String... values) {
    return new PatchOption(kind, List.of(values));
  }

  public boolean isDefault() {
    return values.isEmpty();
  }

  /** Whether this option takes the place of an earlier one. A test needs a boot. */
  public boolean overrides(PatchOption earlier) {
    return kind == earlier.kind
        || (!isDefault()
            && ((kind == Kind.TEST && earlier.kind == Kind.NO_BOOT)
                || (kind == Kind.NO_BOOT && earlier.kind == Kind.TEST)));
  }

  void requireSavable() {
    long bytes =
        values.stream().mapToLong(each -> each.getBytes(StandardCharsets.UTF_8).length).sum();
    if (bytes > kind.maxSavedKibibytes * 1024L) {
      throw new IllegalArgumentException(
          "at most %d KiB can be saved for --%s".formatted(kind.maxSavedKibibytes, kind.word()));
    }
  }
}
