package io.intarsia.cli.command;

import io.intarsia.command.Intarsia;
import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.bind.Bind;
import io.intarsia.nightly.settings.SettingsText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tomlj.Toml;
import org.tomlj.TomlArray;
import org.tomlj.TomlParseResult;
import org.tomlj.TomlTable;

/**
 * An image's table in {@code binds.toml}.
 *
 * @param id the image's, which no other image of the store can get; null if it is not set
 * @param binds each as {@code FILE:PATH}
 * @param trusted the accounts whose versions get them, besides the owner's; {@code *} for any
 */
record BindSettings(Path file, @Nullable Long id, List<String> binds, List<String> trusted) {
  static final String FILE = "binds.toml";

  /**
   * By image. The user's tables replace the host's. A file applies only to those who can read it.
   */
  static Map<String, BindSettings> read(Intarsia program) throws IOException {
    Map<String, BindSettings> all = new HashMap<>();
    Path own = program.userDirectory("XDG_CONFIG_HOME", ".config").resolve(FILE);
    for (Path file : List.of(program.hostConfigFile(FILE), own)) {
      if (Files.isReadable(file)) {
        TomlTable root = parse(file);
        for (String image : root.keySet()) {
          all.put(image, of(file, image, root.get(List.of(image))));
        }
      }
    }
    return all;
  }

  private static TomlTable parse(Path file) throws IOException {
    TomlParseResult result;
    try {
      result = Toml.parse(SettingsText.read(file) + "\n");
    } catch (RuntimeException | StackOverflowError e) { // the parser fails on some malformed input
      throw new LibraryException(file + " is not valid TOML");
    }
    if (result.hasErrors()) {
      throw new LibraryException(
          "%s:%d: invalid TOML".formatted(file, result.errors().getFirst().position().line()));
    }
    return result;
  }

  private static BindSettings of(Path file, String image, @Nullable Object value)
      throws LibraryException {
    if (value instanceof TomlTable table
        && List.of("id", "bind", "trust").containsAll(table.keySet())
        && (!table.contains("id") || table.isLong("id"))) {
      List<String> binds = texts(table.get("bind"));
      List<String> trusted = texts(table.get("trust"));
      if (binds != null
          && trusted != null
          && binds.stream().allMatch(each -> each.startsWith("/") && Bind.isValid(each))) {
        return new BindSettings(file, table.getLong("id"), binds, trusted);
      }
    }
    throw new LibraryException(
        "%s: [%s] must be a table with only id = NUMBER, bind = [\"/FILE:/PATH\"] and trust = [\"USER\"]; quote a name that contains a dot"
            .formatted(file, image));
  }

  /** Null unless the value is missing, or an array of strings. */
  private static @Nullable List<String> texts(@Nullable Object value) {
    if (value == null) {
      return List.of();
    }
    return value instanceof TomlArray array
            && array.toList().stream().allMatch(String.class::isInstance)
        ? array.toList().stream().map(String.class::cast).toList()
        : null;
  }
}
