package io.intarsia.command.terminal;

import io.intarsia.bytes.security.Passwords;
import io.intarsia.bytes.text.ControlCharacters;
import org.jspecify.annotations.Nullable;

/** Sanitizes messages so that each is one line on standard error. */
public final class MessageLine {
  private MessageLine() {}

  /** Removes line breaks and characters that would move the cursor. */
  public static String of(@Nullable String message) {
    return printable(String.valueOf(message).strip().replace("\r", "").replace("\n", "; "));
  }

  /** Like {@link #of}, but also hides passwords in URLs. */
  public static String safe(@Nullable String message) {
    return of(Passwords.hidden(String.valueOf(message)));
  }

  /** The text with a question mark for each control character. */
  public static String printable(String text) {
    return ControlCharacters.replace(text, _ -> "?");
  }
}
