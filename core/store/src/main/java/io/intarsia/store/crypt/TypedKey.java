package io.intarsia.store.crypt;

import java.text.Normalizer;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Text that may be a recovery key, as people type it from paper or paste it from a document. */
public final class TypedKey {
  private static final int DIGITS = 2 * Primitives.KEY_LENGTH;
  private static final int MAX_TYPOS = 8;
  private static final String SEPARATOR = "[^\\p{L}\\p{N}]";

  private final String text;
  private final String characters;

  public TypedKey(String typed) {
    this.text = Normalizer.normalize(typed, Normalizer.Form.NFKC).strip(); // a PDF joins "ff"
    this.characters = text.replaceAll(SEPARATOR, "");
  }

  /** Null unless the text has exactly the digits of a key, in any grouping. */
  byte @Nullable [] key() {
    return characters.length() == DIGITS && digits() == DIGITS
        ? HexFormat.of().parseHex(characters)
        : null;
  }

  private long digits() {
    return characters.chars().filter(HexFormat::isHexDigit).count();
  }

  /** Whether it has too few letters and digits for a key. */
  public boolean isShort() {
    return characters.length() < DIGITS;
  }

  /** Whether it is the beginning of a key in groups of eight, as when a line was wrapped. */
  public boolean isUnfinished() {
    return characters.length() >= DIGITS / 4
        && isShort()
        && text.matches("(\\p{XDigit}{8}" + SEPARATOR + "++)+\\p{XDigit}{0,8}");
  }

  /** Why text that resembles a key is not one, without quoting it; otherwise null. */
  @Nullable String mistake() {
    long others = characters.length() - digits();
    if ((digits() < DIGITS / 2 && !isUnfinished()) || others > MAX_TYPOS || key() != null) {
      return null;
    }
    return others > 0
        ? "a recovery key has only the digits 0-9 and a-f, but this one has other letters"
        : "a recovery key has " + DIGITS + " digits, but this one has " + digits();
  }
}
