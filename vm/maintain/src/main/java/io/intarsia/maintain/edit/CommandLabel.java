package io.intarsia.maintain.edit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Names a command in a version's message, which every reader sees. Arguments and variables may be
 * secrets, so a hash stands for them. It is a password hash, because readers could test guesses
 * against it. The salt is fixed, so that a retry on any host arrives at the same label.
 */
public final class CommandLabel {
  private static final byte[] SALT = "intarsia edit command".getBytes(UTF_8);
  private static final int ITERATIONS = 210_000;
  private static final int HASH_BITS = 32;

  private CommandLabel() {}

  /**
   * The label, such as {@code sh (command 5d41402a)}; empty if there is no command.
   *
   * @param variables as the user gave them: {@code NAME} or {@code NAME=VALUE}
   */
  public static String of(List<String> command, List<String> variables) {
    if (command.isEmpty()) {
      return "";
    }
    if (command.size() == 1 && variables.isEmpty()) {
      return command.getFirst();
    }
    String words =
        command.size() + "\0" + String.join("\0", command) + "\0" + String.join("\0", variables);
    return command.getFirst() + " (command " + hash(words) + ")";
  }

  private static String hash(String text) {
    try {
      var input = new PBEKeySpec(text.toCharArray(), SALT, ITERATIONS, HASH_BITS);
      var key = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512").generateSecret(input);
      return HexFormat.of().formatHex(key.getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK lacks PBKDF2", e);
    }
  }
}
