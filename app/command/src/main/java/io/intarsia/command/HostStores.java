package io.intarsia.command;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.text.WrittenText;
import io.intarsia.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the stores that the host's configuration file, the packaged service and the nightly job
 * use, so that a command can warn when it works on another one. The result never overrides a user's
 * choice, so files that are unreadable or invalid are ignored.
 */
final class HostStores {
  private static final String HOST_FILE_VARIABLE = "INTARSIA_HOST_CONFIG";
  private static final String DEFAULT_DIRECTORY = "var/lib/intarsia";
  private static final String SERVICE_SETTINGS = "etc/default/intarsia";
  private static final String SERVICE_SOCKET = "run/intarsia/socket";
  private static final String SERVICE_ENABLED =
      "etc/systemd/system/multi-user.target.wants/intarsia.service";
  private static final String JOB_SETTINGS = "etc/intarsia/nightly.toml";
  private static final String JOB_VARIABLES = "etc/default/intarsia-backup";
  private static final String JOB_ENABLED =
      "etc/systemd/system/timers.target.wants/intarsia-backup.timer";

  private final Path root;
  private final @Nullable DefaultStore configured;

  /**
   * @param root the directory that contains {@code etc}, {@code run} and {@code var}
   * @param configured the store in the host's configuration file
   */
  HostStores(Path root, @Nullable DefaultStore configured) {
    this.root = root;
    this.configured = configured;
  }

  /** If {@code $INTARSIA_HOST_CONFIG} is set, that file alone describes the host. */
  static HostStores of(Map<String, String> environment) {
    boolean isIsolated =
        environment.containsKey(HOST_FILE_VARIABLE) || System.getenv(HOST_FILE_VARIABLE) != null;
    Path root = Path.of(isIsolated ? "/dev/null" : "/");
    try {
      return new HostStores(root, DefaultStore.ofHost(environment));
    } catch (IOException e) {
      DebugLog.ignored("cannot read the host's store settings", e);
      return new HostStores(root, null);
    }
  }

  /** Returns a warning that names the host's other stores, or null if it has none. */
  @Nullable String warning(Path used) {
    Path service = serviceStore();
    Path actual = directoryOf(used, service);
    Map<String, List<String>> others = new LinkedHashMap<>();
    users(service)
        .forEach((user, store) -> {
          Path other = directoryOf(store, service);
          if (!other.equals(actual)) {
            boolean isServed = exists(SERVICE_SOCKET) && other.equals(realPath(service));
            others
                .computeIfAbsent(isServed ? socket() : text(store), _ -> new ArrayList<>())
                .add(user);
          }
        });
    if (others.isEmpty()) {
      return null;
    }
    List<String> clauses = new ArrayList<>();
    others.forEach(
        (store, users) -> clauses.add("the store of " + joinWithAnd(users) + " is " + store));
    return "using the store %s, but %s; select one with --store (see 'intarsia help where')"
        .formatted(text(used), String.join(", and ", clauses));
  }

  private Map<String, Path> users(Path service) {
    Map<String, Path> users = new LinkedHashMap<>();
    if (configured != null) {
      users.put(String.valueOf(configured.source()), configured.location());
    }
    Path job = jobStore();
    Path fallback = root.resolve(DEFAULT_DIRECTORY);
    // The directory may be left over from a disabled service or a manual run of the job.
    boolean isLeftOver = job == null && service.equals(fallback) && exists(DEFAULT_DIRECTORY);
    if (exists(SERVICE_SOCKET)
        || exists(SERVICE_ENABLED)
        || variable(SERVICE_SETTINGS) != null
        || isLeftOver) {
      users.put("the service", service);
    }
    if (job != null) {
      users.put("the nightly job", job);
    }
    return users;
  }

  /** Selects the store in the same way as serve.sh. */
  private Path serviceStore() {
    Path location = variable(SERVICE_SETTINGS);
    if (location != null) {
      return location;
    }
    return configured != null && configured.location().isAbsolute()
        ? configured.location()
        : root.resolve(DEFAULT_DIRECTORY);
  }

  /** Returns null if the nightly job is not configured, or this user cannot read its settings. */
  private @Nullable Path jobStore() {
    Path location = variable(JOB_VARIABLES);
    if (location == null) {
      location = setting(JOB_SETTINGS, "store");
    }
    if (location != null
        || !exists(JOB_ENABLED)
        || isUnreadable(JOB_VARIABLES)
        || isUnreadable(JOB_SETTINGS)) {
      return location;
    }
    return configured == null ? root.resolve(DEFAULT_DIRECTORY) : configured.location();
  }

  /**
   * The directory that the nightly job uses, even if its disk is not mounted. Null if the job is
   * not set up and has no store.
   */
  @Nullable DefaultStore expectedJobStore() {
    Path location = jobStore();
    boolean isSetUp = location != null;
    if (location == null && Files.isReadable(root.resolve(JOB_SETTINGS))) {
      location = configured == null ? root.resolve(DEFAULT_DIRECTORY) : configured.location();
    }
    return location != null && location.isAbsolute() && (isSetUp || Store.exists(location))
        ? new DefaultStore(location, root.resolve(JOB_SETTINGS).toString())
        : null;
  }

  /** The nightly job's key file, if the job uses this store and this user can read the file. */
  @Nullable Path jobKeyFile(Path store) {
    DefaultStore job = expectedJobStore();
    Path file = setting(JOB_SETTINGS, "key-file");
    boolean isJobStore = job != null && realPath(job.location()).equals(realPath(store));
    return isJobStore && file != null && file.isAbsolute() && Files.isReadable(file) ? file : null;
  }

  /** Returns a store's canonical path. The addresses of the local service map to its directory. */
  private Path directoryOf(Path store, Path service) {
    String name = store.toString();
    boolean isService =
        name.equals(socket())
            || name.matches("https?:/(127\\.0\\.0\\.1|localhost):8470")
            // On a host that runs the service, the configured server is taken to be that service.
            || (name.startsWith("http")
                && exists(SERVICE_SOCKET)
                && configured != null
                && store.equals(configured.location()));
    return realPath(isService ? service : store);
  }

  static Path realPath(Path store) {
    try {
      return store.toRealPath();
    } catch (IOException e) {
      return store.toAbsolutePath().normalize();
    }
  }

  private String socket() {
    return "unix:" + root.resolve(SERVICE_SOCKET);
  }

  private static String text(Path store) {
    try {
      return StoreAccess.locationText(store);
    } catch (IOException e) {
      return store.toString();
    }
  }

  private static String joinWithAnd(List<String> words) {
    String allButLast = String.join(", ", words.subList(0, words.size() - 1));
    return (allButLast.isEmpty() ? "" : allButLast + " and ") + words.getLast();
  }

  private boolean exists(String file) {
    return Files.exists(root.resolve(file), LinkOption.NOFOLLOW_LINKS);
  }

  private boolean isUnreadable(String file) {
    return exists(file) && !Files.isReadable(root.resolve(file));
  }

  private @Nullable Path variable(String file) {
    return setting(file, "INTARSIA_STORE");
  }

  /** The last value of a key in an environment file, or before the first table of a TOML file. */
  private @Nullable Path setting(String file, String key) {
    if (!Files.isRegularFile(root.resolve(file))) {
      return null;
    }
    Pattern assignment =
        Pattern.compile("(?:export\\s+)?" + key + "\\s*=\\s*([\"']?)(.*?)\\1(?:\\s+#.*)?");
    String value = "";
    try {
      for (String line : WrittenText.read(root.resolve(file)).lines().toList()) {
        if (line.strip().startsWith("[")) {
          break;
        }
        Matcher matcher = assignment.matcher(line.strip());
        value = matcher.matches() ? matcher.group(2) : value;
      }
      return value.isEmpty() ? null : Path.of(value);
    } catch (IOException | InvalidPathException e) {
      return null;
    }
  }
}
