package io.intarsia.command.terminal;

import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.crypt.TypedKey;
import io.intarsia.store.error.KeyException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Obtains a key from a file, a command or a terminal prompt, and keeps it, because a pipe can be
 * read only once. Keys are never taken from the command line, which other local users can read.
 * Thread-safe.
 */
public final class KeyInput implements KeySource {
  private static final String COMMAND = "INTARSIA_KEY_COMMAND";
  private static final String FROM_COMMAND = "INTARSIA_FROM_KEY_COMMAND";

  /** Leaves time to enter a PIN, or to touch a token. */
  private static final Duration FIRST_TIMEOUT = Duration.ofMinutes(10);

  /** A VM may be waiting. */
  private static final Duration REREAD_TIMEOUT = Duration.ofMinutes(1);

  private final @Nullable Path file;
  private final String option;
  private final String variable;
  private final Streams streams;
  private final Consumer<String> warnings;
  private final @Nullable KeyProgram command;
  private final @Nullable KeyInput fallback;
  private final Set<String> warned = new HashSet<>();

  /** Shared by the sources of two stores, so that one passphrase is typed once. */
  private final AtomicReference<@Nullable Secret> lastTyped;

  private @Nullable Secret obtained;
  private boolean isReused;

  private KeyInput(
      @Nullable Path file,
      String option,
      String variable,
      Streams streams,
      Consumer<String> warnings,
      @Nullable KeyInput fallback) {
    this.file = file;
    this.option = option;
    this.variable = variable;
    this.streams = streams;
    this.warnings = warnings;
    String value = streams.environment().get(variable);
    this.command = value == null || value.isEmpty() ? null : new KeyProgram(variable, value);
    this.lastTyped = fallback == null ? new AtomicReference<>() : fallback.lastTyped;
    this.fallback = isConfigured() ? null : fallback;
  }

  /**
   * @param file {@code --key-file}, or null
   */
  public KeyInput(@Nullable Path file, Streams streams, Consumer<String> warnings) {
    this(file, "--key-file", COMMAND, streams, warnings, null);
  }

  /**
   * The key of a second store. Defaults to this store's key, since the other may be a copy of it.
   *
   * @param file the value of {@code option}, or null
   */
  public KeyInput ofOtherStore(@Nullable Path file, String option) {
    Consumer<String> labelled = message -> warnings.accept("in the other store, " + message);
    return new KeyInput(file, option, FROM_COMMAND, streams, labelled, this);
  }

  @Override
  public synchronized Secret secret() throws IOException {
    isReused = obtained != null;
    if (obtained == null) {
      if (fallback != null && fallback.isConfigured()) {
        return fallback.secret();
      }
      Secret typed = lastTyped.get();
      if (typed != null && !isConfigured()) {
        return typed;
      }
      obtained = isConfigured() ? configuredSecret(true) : prompt();
    }
    return obtained;
  }

  @Override
  public synchronized @Nullable Secret reread() throws IOException {
    if (fallback != null && fallback.isConfigured()) {
      return fallback.reread();
    }
    if (file == null ? command == null : !Files.isRegularFile(file)) {
      return null;
    }
    obtained = configuredSecret(false);
    return obtained;
  }

  /** A kept key may have been replaced, and a second store may have another passphrase. */
  @Override
  public synchronized @Nullable Secret alternative() throws IOException {
    if (obtained == null && !(fallback == null ? this : fallback).isConfigured()) {
      obtained = prompt();
      return obtained;
    }
    return isReused ? reread() : null;
  }

  @Override
  public synchronized void warn(String message) {
    if (warned.add(message)) {
      warnings.accept(message);
    }
  }

  /** Whether a key file or a key command is configured. */
  public boolean isConfigured() {
    return file != null || command != null;
  }

  /** Whether the key is configured, or has been typed. */
  public synchronized boolean isAvailable() {
    return isConfigured() || obtained != null;
  }

  /** Obtains the first key of a new store. A passphrase must be typed twice. */
  public Secret newSecret() throws IOException {
    return isConfigured() ? secret() : promptTwice("--key-file FILE or $" + COMMAND, streams);
  }

  /** Obtains an additional key for a store. */
  public static Secret another(@Nullable Path newFile, Streams streams) throws IOException {
    return newFile != null ? read(newFile) : promptTwice("--new-key-file FILE", streams);
  }

  private Secret configuredSecret(boolean isFirst) throws IOException {
    if (file != null) {
      return read(file);
    }
    KeyProgram program = Objects.requireNonNull(command);
    return Secret.of(program.run(isFirst, isFirst ? FIRST_TIMEOUT : REREAD_TIMEOUT));
  }

  private Secret prompt() throws IOException {
    String store = variable.equals(COMMAND) ? "store" : "other store";
    SecretPrompt.Answer typed = SecretPrompt.ask("Passphrase for the " + store + ": ", streams);
    if (typed == null) {
      throw new KeyException(
          "the store is encrypted; provide its key with "
              + option
              + " FILE or $"
              + variable
              + ", or run the command in a terminal to be prompted");
    }
    Secret secret =
        new TypedKey(typed.text()).isUnfinished()
            ? withRestOfKey(typed.text())
            : Secret.typed(typed.text(), typed.asUtf8());
    lastTyped.set(secret);
    return secret;
  }

  /** Otherwise, the second line of a pasted recovery key would go to the shell. */
  private Secret withRestOfKey(String firstLine) throws IOException {
    StringBuilder text = new StringBuilder(firstLine);
    while (new TypedKey(text.toString()).isShort()) {
      SecretPrompt.Answer line =
          SecretPrompt.ask("Rest of the recovery key (Enter if none): ", streams);
      if (line == null || line.text().isEmpty()) {
        break;
      }
      text.append(line.text());
    }
    return Secret.typed(text.toString(), text.toString());
  }

  private static Secret promptTwice(String fallback, Streams streams) throws IOException {
    SecretPrompt.Answer first = SecretPrompt.ask("New passphrase: ", streams);
    SecretPrompt.Answer second =
        first == null ? null : SecretPrompt.ask("Repeat the passphrase: ", streams);
    if (first == null || second == null) {
      throw new KeyException(
          "provide the new key with "
              + fallback
              + ", or run the command in a terminal to be prompted");
    }
    if (!first.text().equals(second.text())) {
      throw new KeyException("the passphrases do not match");
    }
    return Secret.typed(first.text(), first.asUtf8());
  }

  private static Secret read(Path keyFile) throws IOException {
    if (Files.isDirectory(keyFile)) {
      throw new KeyException(
          "'" + keyFile + "' is a directory; specify the file that contains the key");
    }
    try (InputStream in = Files.newInputStream(keyFile)) {
      return Secret.of(in.readNBytes(Secret.MAX_LENGTH + 1));
    } catch (KeyException e) {
      throw new KeyException(keyFile + ": " + e.getMessage(), e);
    }
  }
}
