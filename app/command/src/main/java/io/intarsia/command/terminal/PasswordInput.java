package io.intarsia.command.terminal;

import io.intarsia.bytes.WrittenText;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reads passwords from a file or a terminal prompt, never from the command line. */
public final class PasswordInput {
  private PasswordInput() {}

  /**
   * Reads a new password.
   *
   * @param file the password is its first non-empty line; null to prompt twice
   * @throws LibraryException if there is no terminal, or the two entries differ
   */
  public static String choose(@Nullable Path file) throws IOException {
    if (file != null) {
      return WrittenText.firstLine(WrittenText.read(file));
    }
    char[] first = KeyInput.ask("New password: ");
    char[] second = first == null ? null : KeyInput.ask("Repeat the password: ");
    if (first == null || second == null) {
      throw new LibraryException("no terminal for a password prompt; use --password-file FILE");
    }
    if (!Arrays.equals(first, second)) {
      throw new LibraryException("the passwords do not match");
    }
    return new String(first);
  }

  /**
   * Prompts for the current password. Returns null if there is no terminal or the entry is empty.
   */
  public static @Nullable String current() {
    char[] typed = KeyInput.ask("Current password (administrators can leave this empty): ");
    return typed == null || typed.length == 0 ? null : new String(typed);
  }
}
