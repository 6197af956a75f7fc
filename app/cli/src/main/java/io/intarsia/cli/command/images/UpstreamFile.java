package io.intarsia.cli.command.images;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.NearestName;
import io.intarsia.remote.download.Source;
import io.intarsia.remote.download.WebAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tomlj.Toml;
import org.tomlj.TomlParseError;
import org.tomlj.TomlParseResult;
import org.tomlj.TomlTable;

/** Parses an {@code upstreams.toml}. Errors never repeat a value, which may contain a password. */
final class UpstreamFile {
  private static final List<String> KEYS = List.of("url", "checksums", "keyring", "description");

  private final @Nullable String file;
  private final Map<String, Upstream> entries = new HashMap<>();

  private UpstreamFile(@Nullable String file) {
    this.file = file;
  }

  /**
   * @param file where the text is from; null for the built-in list
   */
  static Map<String, Upstream> parse(String text, @Nullable String file) throws LibraryException {
    UpstreamFile parser = new UpstreamFile(file);
    TomlTable root = parser.toml(text);
    for (String key : root.keySet()) {
      if (!(root.get(List.of(key)) instanceof TomlTable table)) {
        throw parser.error(line(root, key), "expected a table header, such as [debian-13]");
      }
      parser.table(key, table, line(root, key));
    }
    return parser.entries;
  }

  private TomlTable toml(String text) throws LibraryException {
    TomlParseResult result;
    try {
      result = Toml.parse(text + "\n");
    } catch (RuntimeException | StackOverflowError e) {
      // The parser fails on some malformed input.
      throw new LibraryException(file + " is not valid TOML");
    }
    if (result.hasErrors()) {
      TomlParseError first = result.errors().getFirst();
      throw error(
          first.position().line(),
          "invalid TOML; expected [NAME] or KEY = \"VALUE\" in straight quotes, each defined only once");
    }
    return result;
  }

  /** TOML reads [ubuntu-24.04] as nested tables, so their keys are joined again. */
  private void table(String name, TomlTable table, int line) throws LibraryException {
    boolean isEntry = table.isEmpty();
    for (String key : table.keySet()) {
      Object value = table.get(List.of(key));
      if (value instanceof TomlTable inner) {
        table(name + "." + key, inner, line(table, key));
      } else if (!KEYS.contains(key)) {
        throw error(
            line(table, key),
            "unknown key '%s' (expected %s)%s"
                .formatted(key, String.join(", ", KEYS), NearestName.question(key, KEYS)));
      } else if (!(value instanceof String)) {
        throw error(line(table, key), key + " must be text in quotes");
      } else {
        isEntry = true;
      }
    }
    if (isEntry && entries.put(name, entry(name, table, line)) != null) {
      throw error(line, "[" + name + "] is defined twice");
    }
  }

  private Upstream entry(String name, TomlTable table, int line) throws LibraryException {
    try {
      ImageReference.checkName(name);
    } catch (LibraryException e) {
      throw error(line, String.valueOf(e.getMessage()));
    }
    String url = location(table, "url");
    String checksums = location(table, "checksums");
    String keyring = location(table, "keyring");
    if (url == null || checksums == null) {
      throw error(line, "[" + name + "] must set both url and checksums");
    }
    if (keyring != null && keyring.startsWith("http:")) {
      throw error(line(table, "keyring"), "keyring must be an https URL or an absolute path");
    }
    if (keyring == null && checksums.startsWith("http:")) {
      throw error(
          line(table, "checksums"),
          "checksums from an http URL could be forged; use https, or set keyring");
    }
    String description = table.get("description") instanceof String text ? text.strip() : "";
    return new Upstream(name, description, new Source(url, null, checksums, keyring), file);
  }

  private @Nullable String location(TomlTable table, String key) throws LibraryException {
    if (!(table.get(key) instanceof String text)) {
      return null;
    }
    String value = text.strip();
    boolean mayBeLocal = !key.equals("url");
    if (mayBeLocal && value.matches("/\\P{Cntrl}+")) {
      return value;
    }
    try {
      return WebAddress.parse(value).withSecrets();
    } catch (LibraryException e) {
      throw error(
          line(table, key),
          key
              + " must be a URL such as https://HOST/PATH"
              + (mayBeLocal ? ", or an absolute path" : ""));
    }
  }

  private static int line(TomlTable table, String key) {
    return Objects.requireNonNull(table.inputPositionOf(List.of(key))).line();
  }

  private LibraryException error(int line, String problem) {
    return new LibraryException(
        "%s, line %d: %s".formatted(file == null ? "the built-in list" : file, line, problem));
  }
}
