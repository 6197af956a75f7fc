package io.intarsia.command;

import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.bytes.text.WrittenText;
import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.client.ServerAccess;
import io.intarsia.remote.client.ServerAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The tokens saved by {@code intarsia login}. The file is readable only by the user and has one
 * line per server: the URL and the token. Other connection settings come from the environment.
 */
public final class SavedTokens {
  private static final String NAME = "intarsia/tokens";

  private final Map<String, String> environment;
  private final Path file;

  public SavedTokens(Map<String, String> environment) {
    this.environment = environment;
    this.file = directory("XDG_CONFIG_HOME", ".config").resolve(NAME);
  }

  public Path file() {
    return file;
  }

  /** Returns the connection settings and credentials for a server. */
  ServerAccess access(ServerAddress address) throws IOException {
    String token = environment.getOrDefault("INTARSIA_TOKEN", "").replace("\uFEFF", "").strip();
    return access(
        address,
        !address.isHttp()
            ? null
            : token.isEmpty() ? read().get(address.toString()) : requireToken(token));
  }

  public ServerAccess access(ServerAddress address, @Nullable String token)
      throws LibraryException {
    String caFile = environment.getOrDefault("SSL_CERT_FILE", "");
    return new ServerAccess(
            address,
            token,
            caFile.isEmpty() ? null : Path.of(caFile),
            environment.getOrDefault("INTARSIA_INSECURE", "").equals("1"),
            address.socket() != null
                ? null
                : directory("XDG_CACHE_HOME", ".cache").resolve("intarsia/checkin"),
            null)
        .through(environment);
  }

  /** Where this user's clones of a server's versions are. */
  Path clones(ServerAddress address) {
    UUID id = UUID.nameUUIDFromBytes(address.toString().getBytes(StandardCharsets.UTF_8));
    return directory("XDG_STATE_HOME", ".local/state")
        .resolve("intarsia/clones/" + id.toString().substring(0, 13));
  }

  private Path directory(String variable, String fallback) {
    String value = environment.getOrDefault(variable, "");
    return value.startsWith("/")
        ? Path.of(value)
        : Path.of(environment.getOrDefault("HOME", "/"), fallback);
  }

  /**
   * Validates the syntax of a token.
   *
   * @throws LibraryException if it contains invalid characters
   */
  public static String requireToken(String text) throws LibraryException {
    if (!text.matches("[\\x21-\\x7E]{1,4096}")) {
      throw new LibraryException("invalid token: expected printable ASCII without spaces");
    }
    return text;
  }

  public void save(ServerAddress address, String token) throws IOException {
    Map<String, String> tokens = read();
    tokens.put(address.toString(), token);
    write(tokens);
  }

  /** Deletes a server's token; returns whether one was saved. */
  public boolean delete(ServerAddress address) throws IOException {
    Map<String, String> tokens = read();
    boolean wasSaved = tokens.remove(address.toString()) != null;
    if (wasSaved) {
      write(tokens);
    }
    return wasSaved;
  }

  private Map<String, String> read() throws IOException {
    Map<String, String> tokens = new LinkedHashMap<>();
    try {
      for (String line : WrittenText.read(file).lines().toList()) {
        String[] words = line.strip().split(" ", -1);
        if (words.length == 2) {
          tokens.put(words[0], requireToken(words[1]));
        }
      }
    } catch (NoSuchFileException e) {
      // no tokens saved yet
    }
    return tokens;
  }

  private void write(Map<String, String> tokens) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    var lines =
        tokens.entrySet().stream().map(each -> each.getKey() + " " + each.getValue()).toList();
    AtomicFile.replace(file, next -> Files.write(next, lines, StandardCharsets.ISO_8859_1));
  }
}
