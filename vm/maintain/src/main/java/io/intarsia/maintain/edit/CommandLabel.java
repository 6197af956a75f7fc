package io.intarsia.maintain.edit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.intarsia.store.crypt.Argon2id;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Names a command in a version's message, which every reader sees. Arguments and variables may be
 * secrets, so a hash stands for them. It is a password hash, because readers could test guesses
 * against it. The salt is fixed, so that a retry on any host arrives at the same label.
 */
public final class CommandLabel {
  private static final byte[] SALT = "intarsia edit command".getBytes(UTF_8);
  private static final Argon2id HASH = new Argon2id(19 << 10, 2, 1);
  private static final int HASH_BYTES = 4;

  private CommandLabel() {}

  /**
   * The label, such as {@code sh (command 5d41402a)}; empty if there is no command.
   *
   * @param variables as the user gave them: {@code NAME} or {@code NAME=VALUE}
   */
  static String of(List<String> command, List<String> variables) {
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

  /** Computes the label while the edit runs, because the hash is slow by design. */
  public static Supplier<String> inBackground(List<String> command, List<String> variables) {
    Executor thread = Thread.ofPlatform().name("command-label").daemon()::start;
    return CompletableFuture.supplyAsync(() -> of(command, variables), thread)::join;
  }

  private static String hash(String text) {
    return HexFormat.of().formatHex(HASH.derive(text.getBytes(UTF_8), SALT), 0, HASH_BYTES);
  }
}
