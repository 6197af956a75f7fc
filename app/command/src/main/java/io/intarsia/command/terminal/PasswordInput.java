package io.intarsia.command.terminal;

import io.intarsia.bytes.text.WrittenText;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Reads passwords from a file or a terminal prompt, never from the command line. */
public final class PasswordInput {
  private PasswordInput() {}

  /** Reads the first non-empty line of a file. */
  public static String choose(Path file) throws IOException {
    return WrittenText.firstLine(WrittenText.read(file));
  }

  /**
   * Reads a new password.
   *
   * @param file the password is its first non-empty line; null to prompt twice
   * @throws LibraryException if there is no terminal, or the two entries differ
   */
  public static String choose(@Nullable Path file, Streams streams) throws IOException {
    if (file != null) {
      return choose(file);
    }
    SecretPrompt.Answer first = SecretPrompt.ask("New password: ", streams);
    SecretPrompt.Answer second =
        first == null ? null : SecretPrompt.ask("Repeat the password: ", streams);
    if (first == null || second == null) {
      throw new LibraryException("no terminal for a password prompt; use --password-file FILE");
    }
    if (!first.text().equals(second.text())) {
      throw new LibraryException("the passwords do not match");
    }
    if (!first.isDecoded()) {
      throw new LibraryException(
          "the password has characters that could not be decoded; use UTF-8, or a locale that matches the terminal");
    }
    return first.text();
  }

  /**
   * Prompts for the current password. Returns null if there is no terminal or the entry is empty.
   */
  public static @Nullable String current(Streams streams) throws IOException {
    SecretPrompt.Answer typed =
        SecretPrompt.ask("Current password (administrators can leave this empty): ", streams);
    return typed == null || typed.text().isEmpty() ? null : typed.text();
  }
}
