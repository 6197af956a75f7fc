package io.intarsia.store;

import io.intarsia.store.crypt.EncryptedFiles;
import io.intarsia.store.index.IndexLayout;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.record.RecordFile;
import io.intarsia.store.session.Condemned;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of file in a store's directory, and what a copy of the store needs of them. Paths are
 * relative to the store. Specified in docs/internals/formats/store.md.
 */
public enum StoreFile {
  HEADER(Role.IMMUTABLE, List.of(StoreHeaderFile.KEY, StoreHeaderFile.COPY)),
  KEYS(Role.MUTABLE, EncryptedFiles.KEY_FILES),
  SETTINGS(Role.MUTABLE, List.of(StoreSettingsFile.KEY, StoreSettingsFile.COPY)),
  CONDEMNED(Role.MUTABLE, List.of(Condemned.KEY)),
  PACK(Role.IMMUTABLE, PackLayout.PREFIX, "[0-9a-f]{2}/[0-9a-f.]+\\.pack"),
  PARITY(Role.IMMUTABLE, "heal/", "[0-9a-f]{2}/[0-9a-f.]+\\.heal"),
  SEGMENT(Role.IMMUTABLE, IndexLayout.PREFIX, "NAME\\.idx"),
  RECORD(Role.IMMUTABLE, RecordFile.PREFIX, ""),
  RECORD_COPY(Role.IMMUTABLE, RecordFile.PREFIX, ""),
  MANIFEST_COPY(Role.IMMUTABLE, "service/", "manifests/[a-zA-Z0-9-]+\\.json"),
  /** The service files other than copies of manifests. */
  SERVICE(Role.MUTABLE, "service/", "(?!manifests/)([a-zA-Z0-9-]+/)?[a-zA-Z0-9-]+\\.json"),

  CATALOG(Role.DERIVED, "catalog(-\\d+)?\\.db(-wal|-shm|-reference)?"),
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

  /** The directories that every store has, even if they are empty. */
  public static final List<String> REQUIRED_DIRECTORIES =
      List.of("packs", "index", "records", "sessions", "locks", "tmp");

  private final Role role;
  private final String folder;
  private final Pattern paths;

  @SuppressWarnings("ImmutableEnumChecker") // from List.of
  private final List<String> names;

  StoreFile(Role role, List<String> names) {
    this(role, "", "", names);
  }

  StoreFile(Role role, String paths) {
    this(role, "", paths);
  }

  StoreFile(Role role, String folder, String paths) {
    this(role, folder, paths, List.of());
  }

  StoreFile(Role role, String folder, String paths, List<String> names) {
    this.role = role;
    this.folder = folder;
    this.paths = Pattern.compile(folder + paths.replace("NAME", "[\\w-][\\w.-]*"));
    this.names = names;
  }

  /** The mirrored files that are not in a folder. */
  public static List<String> mirroredNames() {
    return Stream.of(values()).flatMap(kind -> kind.names.stream()).toList();
  }

  /** The top-level folders that hold mirrored files, each with a trailing slash. */
  public static List<String> mirroredFolders() {
    return Stream.of(values())
        .filter(kind -> kind.isMirrored() && kind.names.isEmpty())
        .map(StoreFile::folder)
        .distinct()
        .toList();
  }

  /** The file and then its spare copy, if any; empty unless they are mirrored and in no folder. */
  public List<String> names() {
    return names;
  }

  /** The top-level folder of a mirrored kind, with a trailing slash; empty if it has none. */
  public String folder() {
    return folder;
  }

  /** The kind of a file; null if no store has such a file. */
  public static @Nullable StoreFile of(String path) {
    if (path.startsWith(RecordFile.PREFIX)) {
      return RECORD.matches(path) ? RECORD : RECORD_COPY.matches(path) ? RECORD_COPY : null;
    }
    for (StoreFile kind : values()) {
      if (kind.matches(path)) {
        return kind;
      }
    }
    return null;
  }

  public boolean matches(String path) {
    if (!path.startsWith(folder)) {
      return false;
    }
    // Most files of an old store are records, and the patterns are too slow for so many.
    return switch (this) {
      case RECORD -> RecordFile.number(path) > 0;
      case RECORD_COPY -> RecordFile.numberOfCopy(path) > 0;
      default -> names.isEmpty() ? paths.matcher(path).matches() : names.contains(path);
    };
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
