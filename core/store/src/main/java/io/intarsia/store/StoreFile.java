package io.intarsia.store;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of file in a store's directory, and what a copy of the store needs of them. Paths are
 * relative to the store. Specified in docs/internals/formats/store.md.
 */
public enum StoreFile {
  HEADER(Role.IMMUTABLE, "store(\\.copy)?"),
  KEYS(Role.MUTABLE, "keys(\\.copy)?"),
  SETTINGS(Role.MUTABLE, "settings(\\.copy)?"),
  CONDEMNED(Role.MUTABLE, "condemned"),
  PACK(Role.IMMUTABLE, "packs/[0-9a-f]{2}/[0-9a-f.]+\\.pack"),
  PARITY(Role.IMMUTABLE, "heal/[0-9a-f]{2}/[0-9a-f.]+\\.heal"),
  SEGMENT(Role.IMMUTABLE, "index/NAME\\.idx"),
  RECORD(Role.IMMUTABLE, "records/(?!0{16})\\d{16}\\.rec"),
  RECORD_COPY(Role.IMMUTABLE, "records/(?!0{16})\\d{16}-copy"),
  MANIFEST_COPY(Role.IMMUTABLE, "service/manifests/[a-zA-Z0-9-]+\\.json"),
  /** The service files other than copies of manifests. */
  SERVICE(Role.MUTABLE, "service/(?!manifests/)([a-zA-Z0-9-]+/)?[a-zA-Z0-9-]+\\.json"),

  CATALOG(Role.DERIVED, "catalog(-\\d+)?\\.db(-wal|-shm)?"),
  /** The progress and findings of verification. */
  FINDINGS(Role.DERIVED, "damage|verified|suspects(/NAME)+"),
  SEARCH(Role.DERIVED, "search(/NAME)+"),

  READ_CACHE(Role.DERIVED, "read-cache/NAME"),
  READ_CACHE_SIZE(Role.LOCAL, "read-cache-size(\\.new)?"),
  /** The writes to live images since their last commits. */
  LIVE_IMAGE(Role.LOCAL, "live(/NAME)+"),
  LIVE_DIRECTORY(Role.LOCAL, "directory(/NAME)+"),
  /** What this store knows about its mirrors. */
  KNOWN_MIRROR(Role.LOCAL, "mirrors(/NAME)+"),
  /** Locks, sessions, unfinished files and the reserve. */
  WORKING(Role.LOCAL, "reserve|(locks|sessions|tmp|restoring)/.+");

  private enum Role {
    /** Mirrored. Only re-encryption and repair change the bytes under a name. */
    IMMUTABLE,
    /** Mirrored, and replaced under the same name. */
    MUTABLE,
    /** Regenerated from the mirrored files. */
    DERIVED,
    /** Meaningful or consistent only on this host. */
    LOCAL
  }

  private final Role role;
  private final Pattern paths;

  StoreFile(Role role, String paths) {
    this.role = role;
    this.paths = Pattern.compile(paths.replace("NAME", "[\\w-][\\w.-]*"));
  }

  /** The kind of a file; null if no store has such a file. */
  public static @Nullable StoreFile of(String path) {
    for (StoreFile kind : values()) {
      if (kind.matches(path)) {
        return kind;
      }
    }
    return null;
  }

  public boolean matches(String path) {
    return paths.matcher(path).matches();
  }

  /** Whether a mirror must have the files of this kind. */
  public boolean isMirrored() {
    return role == Role.IMMUTABLE || role == Role.MUTABLE;
  }

  /** Whether they are mirrored, and change under the same name other than by re-encryption. */
  public boolean isMutable() {
    return role == Role.MUTABLE;
  }
}
