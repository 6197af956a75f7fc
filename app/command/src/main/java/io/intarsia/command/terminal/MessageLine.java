package io.intarsia.command.terminal;

import io.intarsia.bytes.ControlCharacters;
import io.intarsia.bytes.Passwords;
import org.jspecify.annotations.Nullable;

/** Messages for standard error, each of which is one line there. */
public final class MessageLine {
  private MessageLine() {}

  /** A message without line breaks, and without characters that would move a terminal's cursor. */
  public static String of(@Nullable String message) {
    return printable(String.valueOf(message).strip().replace("\r", "").replace("\n", "; "));
  }

  /** The same for what may repeat an address, without the passwords in it. */
  public static String safe(@Nullable String message) {
    return of(Passwords.hidden(String.valueOf(message)));
  }

  /** The text with a question mark for each control character. */
  public static String printable(String text) {
    return ControlCharacters.replace(text, _ -> "?");
  }
}
