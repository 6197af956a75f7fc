package io.intarsia.command.terminal;

import io.intarsia.bytes.process.Programs;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.crypt.TypedKey;
import io.intarsia.store.error.KeyException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads keys from a file, a command or a terminal prompt. Keys are never taken from the command
 * line, which other local users can read.
 */
public final class KeyInput implements KeySource {
  private static final String COMMAND = "INTARSIA_KEY_COMMAND";
  private static final String FROM_COMMAND = "INTARSIA_FROM_KEY_COMMAND";

  private final @Nullable Path file;
  private final String option;
  private final String variable;
  private final Streams streams;
  private final @Nullable String command;
  private final @Nullable KeyInput fallback;

  private KeyInput(
      @Nullable Path file,
      String option,
      String variable,
      Streams streams,
      @Nullable KeyInput fallback) {
    this.file = file;
    this.option = option;
    this.variable = variable;
    this.streams = streams;
    String value = streams.environment().get(variable);
    this.command = value == null || value.isEmpty() ? null : value;
    this.fallback = fallback;
  }

  /**
   * @param file {@code --key-file}, or null
   */
  public KeyInput(@Nullable Path file, Streams streams) {
    this(file, "--key-file", COMMAND, streams, null);
  }

  /**
   * The key of a second store. Defaults to this store's key, since the other may be a copy of it.
   *
   * @param file the value of {@code option}, or null
   */
  public static KeyInput ofOtherStore(
      @Nullable Path file, String option, Streams streams, KeyInput own) {
    return new KeyInput(file, option, FROM_COMMAND, streams, own);
  }

  @Override
  public Secret secret() throws IOException {
    Secret configured = configuredSecret();
    if (configured != null) {
      return configured;
    }
    char[] typed =
        SecretPrompt.ask(
            "Passphrase for the " + (fallback == null ? "store: " : "other store: "), streams);
    if (typed == null) {
      throw new KeyException(
          "the store is encrypted; provide its key with "
              + option
              + " FILE or $"
              + variable
              + ", or run the command in a terminal to be prompted");
    }
    return secret(withRestOfKey(new String(typed)).toCharArray());
  }

  @Override
  public @Nullable Secret reread() throws IOException {
    return configuredSecret();
  }

  /** Otherwise, the second line of a pasted recovery key would go to the shell. */
  private String withRestOfKey(String firstLine) throws IOException {
    StringBuilder text = new StringBuilder(firstLine);
    boolean isKey = new TypedKey(firstLine).isUnfinished();
    while (isKey && new TypedKey(text.toString()).isShort()) {
      char[] line = SecretPrompt.ask("Rest of the recovery key (Enter if none): ", streams);
      if (line == null || line.length == 0) {
        break;
      }
      text.append(line);
    }
    return text.toString();
  }

  /** Whether a key file or a key command is configured. */
  public boolean isConfigured() {
    return file != null || command != null;
  }

  /** Reads the first key of a new store. A passphrase must be typed twice. */
  public Secret newSecret() throws IOException {
    Secret configured = configuredSecret();
    return configured != null ? configured : promptTwice("--key-file FILE or $" + COMMAND, streams);
  }

  /** Reads an additional key for a store. */
  public static Secret another(@Nullable Path newFile, Streams streams) throws IOException {
    return newFile != null ? read(newFile) : promptTwice("--new-key-file FILE", streams);
  }

  private @Nullable Secret configuredSecret() throws IOException {
    if (file != null) {
      return read(file);
    }
    if (command != null) {
      return run(command);
    }
    return fallback == null ? null : fallback.configuredSecret();
  }

  private static Secret promptTwice(String fallback, Streams streams) throws IOException {
    char[] first = SecretPrompt.ask("New passphrase: ", streams);
    char[] second = first == null ? null : SecretPrompt.ask("Repeat the passphrase: ", streams);
    if (first == null || second == null) {
      throw new KeyException(
          "provide the new key with "
              + fallback
              + ", or run the command in a terminal to be prompted");
    }
    if (!Arrays.equals(first, second)) {
      throw new KeyException("the passphrases do not match");
    }
    return secret(first);
  }

  private static Secret read(Path keyFile) throws IOException {
    if (Files.isDirectory(keyFile)) {
      throw new KeyException(
          "'" + keyFile + "' is a directory; specify the file that contains the key");
    }
    try (InputStream in = Files.newInputStream(keyFile)) {
      return secret(in, keyFile.toString());
    }
  }

  private Secret run(String shellCommand) throws IOException {
    Process process =
        Programs.start(
            new ProcessBuilder("/bin/sh", "-c", shellCommand)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .redirectInput(ProcessBuilder.Redirect.INHERIT));
    try (InputStream out = process.getInputStream()) {
      byte[] bytes = out.readNBytes(Secret.MAX_LENGTH + 1);
      int status = process.waitFor();
      if (status != 0) {
        throw new KeyException("the command in $" + variable + " exited with status " + status);
      }
      return Secret.of(bytes);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for the key", e);
    } finally {
      process.destroy();
    }
  }

  private static Secret secret(InputStream in, String name) throws IOException {
    try {
      return Secret.of(in.readNBytes(Secret.MAX_LENGTH + 1));
    } catch (KeyException e) {
      throw new KeyException(name + ": " + e.getMessage(), e);
    }
  }

  private static Secret secret(char[] typed) throws KeyException {
    ByteBuffer bytes = StandardCharsets.UTF_8.encode(CharBuffer.wrap(typed));
    byte[] copy = new byte[bytes.remaining()];
    bytes.get(copy);
    return Secret.of(copy);
  }
}
