package io.intarsia.catalog;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one record says about the catalog. Everything is explicit, so that applying the same records
 * again gives the same catalog: ids and numbers are assigned before the record is written, under
 * the commit lock, from {@link Catalog#nextImageId} and {@link Catalog#nextVersionNumber}.
 *
 * <p>Times are of the years 0 to 9999 and are kept in whole milliseconds; what is finer is cut off.
 */
public sealed interface CatalogChange {

  /**
   * A check-in. The image comes into being with its first version.
   *
   * @param id a known image or the next image id, with a number that no version of it has had
   * @param imageName the image's name at this time; for a new image a name that no image has
   * @param owner who owns the image if it is new; a known image keeps its owner
   * @param manifest fingerprint of the image manifest, 32 bytes; not to be changed
   * @param message what the user said, or null
   * @param derivedFrom a known version, removed or not, or null
   * @param sourceFormat format of the file that was checked in, such as {@code qcow2}
   * @param fileSystems at most one for each disk and partition
   * @param access the access list of the image if it is new; a known image keeps its own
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
      List<AccessGrant> access)
      implements CatalogChange {
    public VersionAdded {
      CatalogLimits.requireFingerprint(manifest);
      created = CatalogLimits.requireTime(created);
      fileSystems = List.copyOf(fileSystems);
      access = List.copyOf(access);
    }

    /** A version of an image whose access list is empty or known. */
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
        List<VersionFileSystem> fileSystems) {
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
          List.of());
    }
  }

  /**
   * A present version was looked at again by newer readers: same disk, new manifest.
   *
   * @param manifest fingerprint of the new image manifest, 32 bytes; not to be changed
   * @param sizes what is to be shown from now on
   */
  record VersionReplaced(
      VersionId id, byte[] manifest, VersionSizes sizes, List<VersionFileSystem> fileSystems)
      implements CatalogChange {
    public VersionReplaced {
      CatalogLimits.requireFingerprint(manifest);
      fileSystems = List.copyOf(fileSystems);
    }
  }

  /** A present version is present no longer. If it was the chosen default, the newest one is. */
  record VersionRemoved(VersionId id, Instant at) implements CatalogChange {
    public VersionRemoved {
      at = CatalogLimits.requireTime(at);
    }
  }

  /** A known image gets a name that no image has. */
  record ImageRenamed(long imageId, String newName) implements CatalogChange {}

  /**
   * The bare name of an image means this version from now on.
   *
   * @param number a present version, or null for "the newest"
   */
  record DefaultSet(long imageId, @Nullable Long number) implements CatalogChange {
    public DefaultSet {
      if (number != null && number < 1) {
        throw new IllegalArgumentException("version numbers start at 1: " + number);
      }
    }
  }

  /**
   * A user locked or unlocked an image. What a lock forbids is up to the library.
   *
   * @param lock who holds it; null for an unlocked image, and for locks without a holder
   */
  record ImageLocked(long imageId, boolean locked, @Nullable ImageLock lock)
      implements CatalogChange {
    public ImageLocked {
      if (lock != null && !locked) {
        throw new IllegalArgumentException("an unlocked image cannot have lock details");
      }
    }

    /** An image is unlocked, or locked by nobody in particular. */
    public ImageLocked(long imageId, boolean locked) {
      this(imageId, locked, null);
    }
  }

  /** Users and groups get or lose rights to an image. */
  record AccessChanged(long imageId, List<AccessGrant> grants) implements CatalogChange {
    public AccessChanged {
      grants = List.copyOf(grants);
    }
  }

  /** An image has another owner. */
  record OwnerChanged(long imageId, String owner) implements CatalogChange {}

  /**
   * What an image is, in words.
   *
   * @param description or null for none
   */
  record ImageDescribed(long imageId, @Nullable String description) implements CatalogChange {}

  /** An image gets, changes or loses labels. */
  record ImageLabeled(long imageId, List<ImageLabel> labels) implements CatalogChange {
    public ImageLabeled {
      labels = List.copyOf(labels);
    }
  }

  /**
   * A live image was made. Its id is the number of this record, its first layer 0.
   *
   * @param name that no live image has
   * @param key under which its overlay is encrypted, empty for none; the catalog does not keep it
   * @param base the manifest of a present version, or null
   * @param host where it was made, if several hosts share the store; the catalog does not keep it
   */
  record LiveCreated(
      String name,
      String owner,
      Instant created,
      long virtualBytes,
      byte[] key,
      @Nullable LiveBase base,
      @Nullable LiveHost host)
      implements CatalogChange {
    public LiveCreated {
      created = CatalogLimits.requireTime(created);
      if (virtualBytes < 0) {
        throw new IllegalArgumentException("a size is negative: " + virtualBytes);
      }
    }

    /** One of a store that no other host has. */
    public LiveCreated(
        String name,
        String owner,
        Instant created,
        long virtualBytes,
        byte[] key,
        @Nullable LiveBase base) {
      this(name, owner, created, virtualBytes, key, base, null);
    }
  }

  /**
   * A live image goes on on another host, from the version that it stands on. It gets a new id, the
   * number of this record. What was written to it before stays a live image of its own.
   *
   * @param id of the one that stays
   * @param keptAs its name from now on, which no live image has
   * @param key as that of {@link LiveCreated}
   * @param host where the live image is now
   */
  record LiveTakenOver(long id, String keptAs, byte[] key, LiveHost host)
      implements CatalogChange {}

  /**
   * What was written to a live image is part of a version, on which it stands from now on.
   *
   * @param base the manifest of a present version
   * @param firstLayer the first layer that this version does not have
   */
  record LiveRebased(long id, LiveBase base, long firstLayer) implements CatalogChange {}

  /** A live image is gone, and its name free. */
  record LiveDiscarded(long id) implements CatalogChange {}
}
