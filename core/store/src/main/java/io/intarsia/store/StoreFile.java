package io.intarsia.store;

import static io.intarsia.store.FilePaths.below;
import static io.intarsia.store.FilePaths.named;
import static io.intarsia.store.FilePaths.service;
import static io.intarsia.store.FileRole.ESSENTIAL;
import static io.intarsia.store.FileRole.REBUILDABLE;
import static io.intarsia.store.FileRole.TEMPORARY;
import static io.intarsia.store.FileTrait.DELETED_UNRECORDED;
import static io.intarsia.store.FileTrait.IMMUTABLE;
import static io.intarsia.store.FileTrait.LOCAL;
import static io.intarsia.store.FileTrait.LOGGED_IF_POSSIBLE;
import static io.intarsia.store.FileTrait.LOGGED_LATER;
import static io.intarsia.store.FileTrait.PERMANENT;
import static io.intarsia.store.FileTrait.SECRET;
import static io.intarsia.store.FileTrait.SINGLE_COPY;
import static io.intarsia.store.FileTrait.UNSEALED;

import io.intarsia.store.crypt.EncryptedFiles;
import io.intarsia.store.crypt.LastRotation;
import io.intarsia.store.index.IndexLayout;
import io.intarsia.store.inventory.Inventory;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.record.RecordFile;
import io.intarsia.store.session.Condemned;
import io.intarsia.store.session.LocalCoordination;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Every kind of file in a store. Verification, repair, mirrors, re-encryption and a cluster's
 * recovery log take their behavior from this table. A kind without traits is mutable, mirrored,
 * encrypted, and logged at once. Specified in docs/internals/formats/store.md.
 */
public enum StoreFile {
  HEADER(ESSENTIAL, named(StoreHeaderFile.KEY, StoreHeaderFile.COPY), IMMUTABLE, UNSEALED),
  KEYS(ESSENTIAL, named(EncryptedFiles.KEY_FILES.toArray(String[]::new)), UNSEALED),
  SETTINGS(ESSENTIAL, named(StoreSettingsFile.KEY, StoreSettingsFile.COPY), PERMANENT),
  PACK(
      ESSENTIAL,
      below(PackLayout.PREFIX, "[0-9a-f]{2}/[0-9a-f.]+\\.pack"),
      IMMUTABLE,
      LOGGED_LATER),
  RECORD(ESSENTIAL, below(RecordFile.PREFIX), IMMUTABLE),

  ACCOUNTS(ESSENTIAL, service("accounts"), PERMANENT),
  TOKENS(ESSENTIAL, service("tokens"), PERMANENT),
  PUBLICATIONS(ESSENTIAL, service("publications"), DELETED_UNRECORDED),
  PUBLISHING_DISABLED(ESSENTIAL, service("publishing-disabled"), DELETED_UNRECORDED),
  ZEROED_RANGES(ESSENTIAL, service("zeroed/"), PERMANENT),
  NOTIFY_SETTINGS(ESSENTIAL, service("notify"), DELETED_UNRECORDED, SECRET),
  /** Shows that there were {@link #NOTIFY_SETTINGS}, which a plain mirror lacks. */
  NOTIFY_MARKER(ESSENTIAL, service("notify-enabled"), DELETED_UNRECORDED),
  CLOUD_IMAGE(ESSENTIAL, service("glance/"), PERMANENT),
  /** Takes the place of the {@link #CLOUD_IMAGE} with the same name. */
  DELETED_CLOUD_IMAGE(ESSENTIAL, service("glance-deleted/"), PERMANENT),
  CLOUD_STATE(ESSENTIAL, service("glance-versions/")),
  CLOUD_POSITION(ESSENTIAL, service("glance-position")),
  CLOUD_DEFINITIONS(ESSENTIAL, service("glance-definitions"), PERMANENT),
  BACKUP_LIST(ESSENTIAL, service("backups/"), PERMANENT),
  BACKUP_DETAILS(ESSENTIAL, service("backup-details/")),
  BACKUP_GAPS(ESSENTIAL, service("backup-gaps/")),
  BACKUP_CHECKS(ESSENTIAL, service("backup-checks/")),
  BACKUP_OFFSITE_CHECKS(ESSENTIAL, service("backup-offsite/")),
  BACKUP_HISTORY(ESSENTIAL, service("backup-history/")),
  BACKUP_BOOT_OUTPUT(ESSENTIAL, service("backup-boots/")),
  BACKUP_COPIES(ESSENTIAL, service("backup-copies/")),
  LATEST_NIGHTLY_RUNS(ESSENTIAL, service("nightly-latest/")),
  EARLIER_NIGHTLY_RUNS(ESSENTIAL, service("nightly-earlier/")),
  PATCH_EVIDENCE(ESSENTIAL, service("evidence/")),
  SCAN_FINDINGS(ESSENTIAL, service("findings/")),
  REPLICATED_DETAILS(ESSENTIAL, service("mirrored"), PERMANENT),
  REPLICATED_ACCOUNTS(ESSENTIAL, service("mirrored-accounts"), PERMANENT),
  MISSING_ANCESTORS(ESSENTIAL, service("missing-ancestors")),
  MIRROR_HISTORY(ESSENTIAL, service("mirror-history"), PERMANENT),
  /**
   * Any other service file: a later release's, or one that a program wrote with 0.8.0 or earlier.
   */
  FOREIGN(ESSENTIAL, below(ServicePaths.FOLDER)),

  /** The writes to a live image since its last commit. Verification notices their loss. */
  LIVE_LAYER(
      ESSENTIAL,
      below("live/", "\\d+/layers/\\d+/(blocks|data-\\d+)"),
      SINGLE_COPY,
      LOCAL,
      UNSEALED),
  /** A live image's other files, such as the options of its VM. */
  LIVE_IMAGE(ESSENTIAL, below("live/"), SINGLE_COPY, LOCAL, UNSEALED),
  LIVE_DIRECTORY(ESSENTIAL, below("directory/"), SINGLE_COPY, LOCAL, UNSEALED),

  CONDEMNED(REBUILDABLE, named(Condemned.KEY)),
  PARITY(
      REBUILDABLE,
      below("heal/", "[0-9a-f]{2}/[0-9a-f.]+\\.heal"),
      IMMUTABLE,
      UNSEALED,
      LOGGED_LATER),
  SEGMENT(REBUILDABLE, below(IndexLayout.PREFIX, "NAME\\.idx"), IMMUTABLE, LOGGED_LATER),
  RECORD_COPY(REBUILDABLE, below(RecordFile.PREFIX), IMMUTABLE),
  /** The spare copy of an essential service file. */
  SERVICE_COPY(REBUILDABLE, below(ServicePaths.FOLDER)),
  /** The names and digests of the settings and the essential service files. */
  INVENTORY(REBUILDABLE, below(Inventory.FOLDER, "[0-9a-f]{2}\\.list|complete"), LOCAL),
  INVENTORY_MARKER(REBUILDABLE, named(LocalCoordination.INVENTORY_MARKER), LOCAL, UNSEALED),
  MANIFEST_COPY(REBUILDABLE, service("manifests/"), IMMUTABLE, LOGGED_LATER),
  BOOT_TRACE(REBUILDABLE, service("boot/"), LOGGED_LATER),
  STABLE_VALUE(REBUILDABLE, service("stable/"), LOGGED_LATER),
  CATALOG(REBUILDABLE, below("", "catalog(-\\d+)?\\.db(-wal|-shm|-reference)?"), LOCAL, UNSEALED),
  /** The progress and findings of verification. */
  VERIFICATION(REBUILDABLE, named("verified", "damage"), LOCAL, LOGGED_LATER),
  /** Without it, a re-encryption that follows the removal of a key first rotates again. */
  LAST_ROTATION(REBUILDABLE, named(LastRotation.KEY), LOCAL, LOGGED_LATER),
  SUSPECT_PACK(REBUILDABLE, below("suspects/"), LOCAL, UNSEALED, LOGGED_LATER),
  SEARCH(REBUILDABLE, below("search/"), LOCAL, LOGGED_LATER),
  READ_CACHE(REBUILDABLE, below("read-cache/"), LOCAL, UNSEALED),
  /** Without it, the size is computed from the free space. */
  READ_CACHE_SIZE(REBUILDABLE, below("", "read-cache-size(\\.new)?"), LOCAL, UNSEALED),
  KNOWN_MIRROR(REBUILDABLE, below("mirrors/", "[0-9a-f-]{36}"), LOCAL, UNSEALED),
  MIRROR_STATUS(REBUILDABLE, below("mirrors/", "NAME\\.status"), LOCAL),
  PLAIN_MIRRORS(REBUILDABLE, named("mirrors/plain"), LOCAL, UNSEALED),
  GC_BUDGET(REBUILDABLE, named("mirrors/gc-budget"), LOCAL),

  BROWSER_SESSIONS(TEMPORARY, service("sessions"), LOGGED_IF_POSSIBLE),
  UPLOAD(TEMPORARY, service("uploads/")),
  JOB(TEMPORARY, service("jobs/"), LOGGED_LATER),
  COMMAND_RUNS(TEMPORARY, service("runs"), LOGGED_LATER),
  SCHEDULE(TEMPORARY, service("schedules/"), LOGGED_LATER),
  NOTIFIED(TEMPORARY, service("notified/"), LOGGED_LATER),
  NIGHTLY_PROGRESS(TEMPORARY, service("nightly-partial/"), LOGGED_LATER),
  PATCH_RUNS(TEMPORARY, service("patch/"), LOGGED_LATER),
  USAGE(TEMPORARY, service("usage"), LOGGED_LATER),
  /** Locks, sessions, unfinished files and the reserve. */
  WORKING(TEMPORARY, below("", "reserve|(locks|sessions|tmp|restoring)/.+"), LOCAL, UNSEALED);

  /** The directories that every store has, even if they are empty. */
  public static final List<String> REQUIRED_DIRECTORIES =
      List.of("packs", "index", "records", "sessions", "locks", "tmp");

  private static final List<StoreFile> ALL = List.of(values());

  private final FileRole role;

  @SuppressWarnings("ImmutableEnumChecker") // its list is from List.of
  private final FilePaths paths;

  @SuppressWarnings("ImmutableEnumChecker") // from Set.of
  private final Set<FileTrait> traits;

  StoreFile(FileRole role, FilePaths paths, FileTrait... traits) {
    this.role = role;
    this.paths = paths;
    this.traits = Set.of(traits);
  }

  /** The kind of a file, whose path is relative to the store; null if no store has such a file. */
  public static @Nullable StoreFile of(String path) {
    if (path.startsWith(RecordFile.PREFIX)) {
      return RECORD.matches(path) ? RECORD : RECORD_COPY.matches(path) ? RECORD_COPY : null;
    }
    for (StoreFile kind : ALL) {
      if (kind != FOREIGN && kind.matches(path)) {
        return kind;
      }
    }
    return ServicePaths.matches(path) ? FOREIGN : null;
  }

  /** The kind of a file; throws {@link IllegalArgumentException} if it has none. */
  public static StoreFile require(String path) {
    StoreFile kind = of(path);
    if (kind == null) {
      throw new IllegalArgumentException(path + " is not declared in StoreFile");
    }
    return kind;
  }

  /** The mirrored files that are not in a folder. */
  public static List<String> mirroredNames() {
    return ALL.stream()
        .filter(kind -> kind.isMirrored() && !kind.isService())
        .flatMap(kind -> kind.names().stream())
        .toList();
  }

  /** The top-level folders that hold mirrored files, each with a trailing slash. */
  public static List<String> mirroredFolders() {
    return ALL.stream()
        .filter(kind -> kind.isMirrored() && kind.names().isEmpty())
        .map(kind -> kind.isService() ? ServicePaths.FOLDER : kind.folder())
        .distinct()
        .toList();
  }

  public boolean matches(String path) {
    if (!path.startsWith(folder())) {
      return false;
    }
    // Most files of an old store are records, and the patterns are too slow for so many.
    return switch (this) {
      case RECORD -> RecordFile.number(path) > 0;
      case RECORD_COPY -> RecordFile.numberOfCopy(path) > 0;
      case SERVICE_COPY -> ServicePaths.isCopy(path);
      case FOREIGN -> of(path) == FOREIGN;
      default -> paths.matches(path);
    };
  }

  /** The paths of a kind that has fixed ones, with any spare copy last; otherwise empty. */
  public List<String> names() {
    return paths.names();
  }

  /** The folder that holds the files, with a trailing slash; may be empty. */
  public String folder() {
    return paths.folder();
  }

  public FileRole role() {
    return role;
  }

  public boolean is(FileTrait trait) {
    return traits.contains(trait);
  }

  public boolean isService() {
    return folder().startsWith(ServicePaths.FOLDER);
  }

  /** Whether the files have a {@link #SERVICE_COPY} and an entry in the {@link #INVENTORY}. */
  public boolean isEssentialService() {
    return role == ESSENTIAL && isService();
  }

  /** Whether a mirror must have the files of this kind. */
  public boolean isMirrored() {
    return !is(LOCAL);
  }

  /** Whether they are mirrored, and change under the same name other than by re-encryption. */
  public boolean isMutable() {
    return isMirrored() && !is(IMMUTABLE);
  }
}
