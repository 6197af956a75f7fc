package io.intarsia.bytes.text;

import java.util.function.IntFunction;

/**
 * Characters that change how the text around them is shown: they move a cursor, end a line or turn
 * the direction of writing. With U+202E, {@code gpj.exe} looks like {@code exe.jpg}.
 */
public final class ControlCharacters {
  private ControlCharacters() {}

  public static boolean has(int point) {
    return Character.isISOControl(point) || point == 0x2028 || point == 0x2029 || isBidi(point);
  }

  /** Whether a code point has Unicode's property Bidi_Control. */
  public static boolean isBidi(int point) {
    return point == 0x061C
        || point == 0x200E
        || point == 0x200F
        || (point >= 0x202A && point <= 0x202E)
        || (point >= 0x2066 && point <= 0x2069);
  }

  /** The text with a replacement for each of them. */
  public static String replace(String text, IntFunction<String> replacement) {
    StringBuilder clean = new StringBuilder();
    int done = 0;
    for (int i = 0; i < text.length(); i++) {
      if (has(text.charAt(i))) {
        clean.append(text, done, i).append(replacement.apply(text.charAt(i)));
        done = i + 1;
      }
    }
    return done == 0 ? text : clean.append(text, done, text.length()).toString();
  }
}
