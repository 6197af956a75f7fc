package io.intarsia.catalog;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The effect of one record. Ids and numbers are assigned under the commit lock before the record is
 * written, so replaying the records is deterministic. Times are in the years 0 to 9999, truncated
 * to milliseconds.
 */
public sealed interface CatalogChange {

  /**
   * A check-in. The first version creates the image.
   *
   * @param id a known image or the next image id, with an unused version number
   * @param imageName the image's current name; must be unused if the image is new
   * @param status its state, and how it was made; {@link VersionStatus#NONE} in older records
   * @param owner applies only if the image is new
   * @param manifest fingerprint of the image manifest, 32 bytes; must not be modified
   * @param derivedFrom a known version, possibly removed, or null
   * @param sourceFormat format of the file that was checked in, such as {@code qcow2}
   * @param fileSystems at most one for each disk and partition
   * @param access applies only if the image is new
   */
  record VersionAdded(
      VersionId id,
      String imageName,
      String owner,
      byte[] manifest,
      Instant created,
      @Nullable String message,
      @Nullable VersionId derivedFrom,
      VersionSizes sizes,
      String sourceFormat,
      List<VersionFileSystem> fileSystems,
      List<AccessGrant> access,
      VersionStatus status)
      implements CatalogChange {
    public VersionAdded {
      CatalogLimits.requireFingerprint(manifest);
      created = CatalogLimits.requireTime(created);
      fileSystems = List.copyOf(fileSystems);
      access = List.copyOf(access);
    }

    /** Creates a change without a status, which the commit then adds. */
    public VersionAdded(
        VersionId id,
        String imageName,
        String owner,
        byte[] manifest,
        Instant created,
        @Nullable String message,
        @Nullable VersionId derivedFrom,
        VersionSizes sizes,
        String sourceFormat,
        List<VersionFileSystem> fileSystems,
        List<AccessGrant> access) {
      this(
          id,
          imageName,
          owner,
          manifest,
          created,
          message,
          derivedFrom,
          sizes,
          sourceFormat,
          fileSystems,
          access,
          VersionStatus.NONE);
    }

    public VersionAdded withStatus(VersionStatus other) {
      return new VersionAdded(
          id,
          imageName,
          owner,
          manifest,
          created,
          message,
          derivedFrom,
          sizes,
          sourceFormat,
          fileSystems,
          access,
          other);
    }

    public boolean hasStatus() {
      return status.decision() != null;
    }
  }

  /** A version was reindexed: same disk, new sizes and manifest (32 bytes, not to be modified). */
  record VersionReplaced(
      VersionId id, byte[] manifest, VersionSizes sizes, List<VersionFileSystem> fileSystems)
      implements CatalogChange {
    public VersionReplaced {
      CatalogLimits.requireFingerprint(manifest);
      fileSystems = List.copyOf(fileSystems);
    }
  }

  /** A version was removed. If it was the pinned default, the newest becomes the default. */
  record VersionRemoved(VersionId id, Instant at) implements CatalogChange {
    public VersionRemoved {
      at = CatalogLimits.requireTime(at);
    }
  }

  /** A removed version is present again. */
  record VersionUndeleted(VersionId id) implements CatalogChange {}

  /** A present version is protected from removal, or no longer is. */
  record VersionProtected(VersionId id, boolean isProtected) implements CatalogChange {}

  /** A known image gets a name that no image has. */
  record ImageRenamed(long imageId, String newName) implements CatalogChange {}

  /**
   * Pins the default version of an image; a null number means the newest.
   *
   * @param isAutomatic whether the pin only holds newer versions back, so that the next ordinary
   *     version ends it
   * @param isFallback whether it results from a removal, an undelete or {@code --keep-default}, and
   *     so releases nothing
   * @param statuses the changes that take effect with it
   */
  record DefaultSet(
      long imageId,
      @Nullable Long number,
      boolean isAutomatic,
      boolean isFallback,
      List<VersionStatus.Entry> statuses)
      implements CatalogChange {
    public DefaultSet {
      if (number != null && number < 1) {
        throw new IllegalArgumentException("version numbers start at 1: " + number);
      }
      statuses = List.copyOf(statuses);
    }

    /** An explicit pin that changes no status. */
    public static DefaultSet of(long imageId, @Nullable Long number) {
      return new DefaultSet(imageId, number, false, false, List.of());
    }

    /** Whether it selects a version, instead of keeping or restoring the default. */
    public boolean isChoice() {
      return releasesVersion() || !(isFallback || isAutomatic);
    }

    public boolean releasesVersion() {
      return statuses.stream().anyMatch(each -> each.status().state() == ReleaseState.RELEASED);
    }
  }

  /** Changes the status of known versions. */
  record StatusChanged(List<VersionStatus.Entry> statuses) implements CatalogChange {
    public StatusChanged {
      statuses = List.copyOf(statuses);
    }

    public StatusChanged(VersionId id, VersionStatus change) {
      this(List.of(new VersionStatus.Entry(id, change)));
    }
  }

  /** An image was locked or unlocked; {@code lock} is null unless there is a holder. */
  record ImageLocked(long imageId, boolean locked, @Nullable ImageLock lock)
      implements CatalogChange {
    public ImageLocked {
      if (lock != null && !locked) {
        throw new IllegalArgumentException("an unlocked image cannot have lock details");
      }
    }
  }

  /** Permissions on an image were granted or revoked. */
  record AccessChanged(long imageId, List<AccessGrant> grants) implements CatalogChange {
    public AccessChanged {
      grants = List.copyOf(grants);
    }
  }

  /** An image has another owner. */
  record OwnerChanged(long imageId, String owner) implements CatalogChange {}

  /** Sets an image's description; null removes it. */
  record ImageDescribed(long imageId, @Nullable String description) implements CatalogChange {}

  /** An image gets, changes or loses labels. */
  record ImageLabeled(long imageId, List<ImageLabel> labels) implements CatalogChange {
    public ImageLabeled {
      labels = List.copyOf(labels);
    }
  }

  /**
   * A live image was created. Its id is this record's number, and its first layer is 0.
   *
   * @param key the overlay's encryption key, empty for none; not kept in the catalog
   * @param base the manifest of a present version, or null
   * @param host the creating host in a shared store; not kept in the catalog
   */
  record LiveCreated(
      String name,
      String owner,
      Instant created,
      long virtualBytes,
      byte[] key,
      @Nullable LiveBase base,
      @Nullable LiveHost host,
      boolean isLocal)
      implements CatalogChange {
    /** With the default durability; {@code isLocal} turns off the journal of a cluster. */
    public LiveCreated(
        String name,
        String owner,
        Instant created,
        long virtualBytes,
        byte[] key,
        @Nullable LiveBase base,
        @Nullable LiveHost host) {
      this(name, owner, created, virtualBytes, key, base, host, false);
    }

    public LiveCreated {
      created = CatalogLimits.requireTime(created);
      if (virtualBytes < 0) {
        throw new IllegalArgumentException("a size is negative: " + virtualBytes);
      }
    }
  }

  /**
   * A live image moved to {@code host}, restarting from its backing version with this record's
   * number as its id. The old one, {@code id}, keeps its writes and is renamed to {@code keptAs}.
   */
  record LiveTakenOver(long id, String keptAs, byte[] key, LiveHost host)
      implements CatalogChange {}

  /** A live image is now backed by a present version with its layers before {@code firstLayer}. */
  record LiveRebased(long id, LiveBase base, long firstLayer) implements CatalogChange {}

  /** These live images leave their groups, and are now all the disks of one VM. */
  record LiveGrouped(List<Long> ids) implements CatalogChange {
    public LiveGrouped {
      ids = List.copyOf(ids);
    }
  }

  /** A live image has grown. */
  record LiveResized(long id, long virtualBytes) implements CatalogChange {}

  /** An attempt of {@code patch} has begun or ended. */
  record AttemptRecorded(long imageId, PatchAttempt attempt) implements CatalogChange {}

  /** Replaces the options of {@code patch} that are saved with an image. */
  record OptionsSaved(long imageId, SavedOptions options) implements CatalogChange {}

  /** A live image is gone, and its name free. */
  record LiveDiscarded(long id) implements CatalogChange {}

  /** Stands in for a record whose change is unknown. Later records may depend on that change. */
  record RecordLost() implements CatalogChange {}

  /** An administrator has reviewed the store after the loss of these records. */
  record LossAccepted(List<Long> records) implements CatalogChange {
    public LossAccepted {
      records = List.copyOf(records);
    }
  }
}
