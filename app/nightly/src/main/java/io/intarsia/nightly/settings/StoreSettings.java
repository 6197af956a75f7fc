package io.intarsia.nightly.settings;

import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The job's store.
 *
 * @param location as {@code --store} accepts it
 */
public record StoreSettings(String location, Kind kind, @Nullable String keyFile) {
  public enum Kind {
    /** A directory, or the file that describes a cluster. */
    PATH,
    /** The Unix socket of a server on this host. */
    SOCKET,
    /** HTTP or SSH. */
    URL
  }

  static StoreSettings parse(NightlySettings from) {
    String location = from.get(Key.STORE);
    Kind remote = location.contains("://") ? Kind.URL : Kind.SOCKET;
    return new StoreSettings(
        location, location.startsWith("/") ? Kind.PATH : remote, from.optional(Key.KEY_FILE));
  }

  /** Whether the store is behind a server or SSH. */
  public boolean isRemote() {
    return kind != Kind.PATH;
  }

  /** Whether the store is neither remote nor a cluster. The directory need not exist. */
  public boolean isDirectory() {
    return !isRemote() && !location.endsWith(".toml") && !Files.isRegularFile(path());
  }

  /** Only for a store that is not remote. */
  public Path path() {
    return Path.of(location);
  }

  public @Nullable Path keyPath() {
    return keyFile == null ? null : Path.of(keyFile);
  }
}
