package io.intarsia.library.live;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A live image and its backing version.
 *
 * @param id never reused
 * @param name unique among live images
 * @param virtualBytes the size of the disk
 * @param base null if it was created empty and has not been committed
 * @param firstLayer the number of the first overlay layer that is not included in the base
 * @param home the host that stores its overlay; null if the store is not shared between hosts
 */
public record LiveRecord(
    long id,
    String name,
    String owner,
    long virtualBytes,
    @Nullable Base base,
    int firstLayer,
    @Nullable Home home) {

  /** Returns a copy with a different name and host. */
  public LiveRecord withName(String otherName, @Nullable Home otherHome) {
    return new LiveRecord(id, otherName, owner, virtualBytes, base, firstLayer, otherHome);
  }

  /** Its name before another host took it over; null if there was no takeover. */
  public @Nullable String formerName() {
    return home == null ? null : home.formerName();
  }

  /** Whether its overlay is stored on this host. */
  public boolean isHere() {
    return home == null || home.state() == State.HERE;
  }

  /** The state of a live image on its host. */
  public enum State {
    /** On this host. */
    HERE,
    /** Open on another host. */
    OPEN,
    /** Closed, on another host that is running. */
    CLOSED,
    /** On a host that has not sent a heartbeat recently. */
    GONE
  }

  /**
   * The host that stores the overlay of a live image.
   *
   * @param host the host name
   * @param formerName see {@link LiveRecord#formerName}
   * @param id the host id, since names need not be unique; empty if unknown
   * @param isLocal whether flushed writes need to reach only that host, and not the journal
   */
  public record Home(
      String host, State state, @Nullable String formerName, String id, boolean isLocal) {}

  /**
   * A backing disk. Its data is kept even if its version is removed.
   *
   * <p>After an automatic commit, it is that version plus changes. {@code id} and {@code disk} then
   * identify the changed disk.
   *
   * @param image the image name; empty if there are only changes
   * @param version the version number; 0 if there are only changes
   * @param id the hexadecimal fingerprint of the image manifest
   * @param disk the disk number, starting at 0
   * @param changes null if the disk is exactly that of the version
   */
  public record Base(String image, long version, String id, int disk, @Nullable Changes changes) {
    /** {@code NAME@V}, or "an empty disk" if there are only changes. */
    public String name() {
      return hasVersion() ? image + "@" + version : "an empty disk";
    }

    /** False if the live image was created empty, and has only been committed automatically. */
    public boolean hasVersion() {
      return version > 0;
    }

    /** The number of the disk in the version. */
    public int versionDisk() {
      return changes == null ? disk : changes.versionDisk();
    }

    /** Names the version, and its changes if there are any. */
    public String description() {
      return changes == null ? name() : name() + " with its automatically committed changes";
    }
  }

  /**
   * What automatic commits have added to a base.
   *
   * @param time when the last one cut the disk
   * @param versionDisk the disk number in the backing version
   * @param versionDisks how many disks that version has; 0 if there is none
   * @param isVersionCommitted whether that version was committed from this live image
   */
  public record Changes(
      Instant time, int versionDisk, int versionDisks, boolean isVersionCommitted) {}

  /** Whether its base has changes that are in no version. */
  public boolean hasAutomaticCommit() {
    return base != null && base.changes() != null;
  }

  /** Whether its backing version was committed from it, and not cloned. */
  public boolean wasCommitted() {
    Changes changes = base == null ? null : base.changes();
    return changes == null ? firstLayer > 0 : changes.isVersionCommitted();
  }
}
