package io.intarsia.nightly.settings;

import io.intarsia.command.MirrorAddress;
import io.intarsia.store.Store;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The job's store.
 *
 * @param location as {@code --store} accepts it
 * @param recoverFrom the mirror of an unfinished recovery
 */
public record JobStoreSettings(
    String location, Kind kind, @Nullable String keyFile, @Nullable String recoverFrom) {
  public enum Kind {
    /** A directory, or the file that describes a cluster. */
    PATH,
    /** The Unix socket of a server on this host. */
    SOCKET,
    /** HTTP or SSH. */
    URL
  }

  static JobStoreSettings parse(NightlySettings from) {
    String location = from.get(Key.STORE);
    Kind remote = location.contains("://") ? Kind.URL : Kind.SOCKET;
    return new JobStoreSettings(
        location,
        location.startsWith("/") ? Kind.PATH : remote,
        from.optional(Key.KEY_FILE),
        from.optional(Key.RECOVER_FROM));
  }

  /** The mirror that stands in for the store until a recovery has downloaded it, or null. */
  public @Nullable MirrorAddress standIn() {
    return recoverFrom == null || Store.exists(path()) ? null : new MirrorAddress(recoverFrom);
  }

  /** Where the backups can be read now, as {@code --store} accepts it. */
  public String readLocation() {
    MirrorAddress mirror = standIn();
    return mirror == null ? location : mirror.text();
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
