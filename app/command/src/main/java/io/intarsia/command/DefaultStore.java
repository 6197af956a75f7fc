package io.intarsia.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The store that commands use without {@code --store}.
 *
 * @param source the variable or configuration file that names it; null for {@code ~/.intarsia}
 * @param text the location as it was given
 */
public record DefaultStore(Path location, @Nullable String source, String text) {
  private static final String VARIABLE = "INTARSIA_STORE";
  private static final String HOST_FILE_VARIABLE = "INTARSIA_HOST_CONFIG";
  private static final String NAME = ".intarsia";
  private static final String FILE = "intarsia/config.toml";
  private static final int HOME_FIELD = 5;

  DefaultStore(Path location, @Nullable String source) {
    this(location, source, location.toString());
  }

  /** Under sudo, the invoking user's file and store are used unless root has its own. */
  static DefaultStore of(Map<String, String> environment) throws IOException {
    String variable = environment.getOrDefault(VARIABLE, "");
    if (!variable.isEmpty()) {
      return new DefaultStore(Path.of(variable), "$" + VARIABLE, variable);
    }
    Path home = Path.of(environment.getOrDefault("HOME", "/"));
    DefaultStore found = read(userFile(environment), home);
    Path caller = homeOf(environment.get("SUDO_USER"));
    if (found == null && caller != null) {
      found = read(fileIn(caller), caller);
    }
    if (found != null) {
      return found;
    }
    for (Path each : caller == null ? List.of(home) : List.of(home, caller)) {
      if (Files.exists(each.resolve(NAME), LinkOption.NOFOLLOW_LINKS)) {
        return inHome(each);
      }
    }
    found = ofHost(environment);
    return found == null ? inHome(home) : found;
  }

  /** Refuses to create a configured store on what may be a disk that is not mounted. */
  void requireParent() throws IOException {
    Path parent = location.getParent();
    if (source != null && !source.startsWith("$") && parent != null && Files.notExists(parent)) {
      throw new IOException(
          "cannot create the store configured in %s: %s does not exist; mount or create that directory"
              .formatted(source, parent));
    }
  }

  static DefaultStore inHome(Path home) {
    return new DefaultStore(home.resolve(NAME), null);
  }

  /** The store that the host's configuration file names, if any. */
  public static @Nullable DefaultStore ofHost(Map<String, String> environment) throws IOException {
    return read(hostFile(environment), null);
  }

  /** The configuration files that apply, the user's before the host's. */
  static List<Path> files(Map<String, String> environment) {
    Path caller = homeOf(environment.get("SUDO_USER"));
    return caller == null
        ? List.of(userFile(environment), hostFile(environment))
        : List.of(userFile(environment), fileIn(caller), hostFile(environment));
  }

  static Path hostFile(Map<String, String> environment) {
    // The process's variable also keeps tests that pass their own environment from the real file.
    String file = System.getenv().getOrDefault(HOST_FILE_VARIABLE, "/etc/" + FILE);
    return Path.of(environment.getOrDefault(HOST_FILE_VARIABLE, file));
  }

  private static Path userFile(Map<String, String> environment) {
    String xdg = environment.getOrDefault("XDG_CONFIG_HOME", "");
    return xdg.startsWith("/")
        ? Path.of(xdg, FILE)
        : fileIn(Path.of(environment.getOrDefault("HOME", "/")));
  }

  private static Path fileIn(Path home) {
    return home.resolve(".config").resolve(FILE);
  }

  private static @Nullable DefaultStore read(Path file, @Nullable Path home) throws IOException {
    if (!Files.isRegularFile(file)) {
      for (Path each = file; each != null && !Files.exists(each); each = each.getParent()) {
        if (Files.isSymbolicLink(each)) {
          throw new IOException(each + " is a broken symbolic link; fix it, or use --store");
        }
      }
      return null;
    }
    if (!Files.isReadable(file)) {
      throw new IOException(file + ": permission denied; make it readable, or use --store");
    }
    ConfigFile.Setting setting = ConfigFile.store(file);
    if (setting == null) {
      return null;
    }
    String value = setting.value();
    if (home != null && value.startsWith("~/")) {
      value = home + value.substring(1);
    } else if (!value.startsWith("/") && !value.matches("(?i)[a-z]+:/.*")) {
      throw new IOException(
          setting.where() + "the store must be an absolute path or a server's address");
    }
    return new DefaultStore(Path.of(value), file.toString());
  }

  private static @Nullable Path homeOf(@Nullable String user) {
    if (user == null) {
      return null;
    }
    try {
      for (String line : Files.readAllLines(Path.of("/etc/passwd"), StandardCharsets.ISO_8859_1)) {
        String[] fields = line.split(":", -1);
        if (fields[0].equals(user) && fields.length > HOME_FIELD) {
          return Path.of(fields[HOME_FIELD]);
        }
      }
    } catch (IOException e) {
      // root's own files are used
    }
    return null;
  }
}
