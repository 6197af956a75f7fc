package io.intarsia.command.terminal;

import io.intarsia.bytes.WrittenText;
import io.intarsia.library.error.LibraryException;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Passwords of users, from a file or the terminal. Never from the command line. */
public final class PasswordInput {
  private PasswordInput() {}

  /**
   * A new password.
   *
   * @param file has it as its first line that is not empty; null to ask for it twice
   * @throws LibraryException if nobody can be asked, or the answers differ
   */
  public static String choose(@Nullable Path file) throws IOException {
    if (file != null) {
      return WrittenText.firstLine(WrittenText.read(file));
    }
    char[] first = ask("New password: ");
    char[] second = first == null ? null : ask("Repeat the password: ");
    if (first == null || second == null) {
      throw new LibraryException(
          "provide the password with --password-file FILE, or run the command in a terminal to"
              + " be prompted");
    }
    if (!Arrays.equals(first, second)) {
      throw new LibraryException("the passwords do not match");
    }
    return new String(first);
  }

  /** The password until now; null if nobody can be asked, or nothing was typed. */
  public static @Nullable String current() {
    char[] typed = ask("Current password (administrators can leave this empty): ");
    return typed == null || typed.length == 0 ? null : new String(typed);
  }

  private static char @Nullable [] ask(String prompt) {
    return Optional.ofNullable(System.console())
        .filter(Console::isTerminal)
        .map(console -> console.readPassword("%s", prompt))
        .orElse(null);
  }
}
