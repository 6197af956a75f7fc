package io.intarsia.library.live;

import org.jspecify.annotations.Nullable;

/**
 * A live image, and what it stands on.
 *
 * @param id is never used again
 * @param name unique among live images
 * @param virtualBytes size of the disk
 * @param base null for one that began empty and was not committed yet
 * @param firstLayer number of the first layer of its overlay that the base does not have
 * @param home the host that has its overlay; null where no other host has the store
 */
public record LiveRecord(
    long id,
    String name,
    String owner,
    long virtualBytes,
    @Nullable Base base,
    int firstLayer,
    @Nullable Home home) {

  /** A live image of a store that no other host has. */
  public LiveRecord(
      long id, String name, String owner, long virtualBytes, @Nullable Base base, int firstLayer) {
    this(id, name, owner, virtualBytes, base, firstLayer, null);
  }

  /** The same with another name, and what is known of its host. */
  public LiveRecord withName(String otherName, @Nullable Home otherHome) {
    return new LiveRecord(id, otherName, owner, virtualBytes, base, firstLayer, otherHome);
  }

  /** The name that it had until another host went on with it; null if none did. */
  public @Nullable String formerName() {
    return home == null ? null : home.formerName();
  }

  /** Whether this host has its overlay. */
  public boolean isHere() {
    return home == null || home.state() == State.HERE;
  }

  /** What is known of a live image on its host. */
  public enum State {
    /** That is this host. */
    HERE,
    /** Open on another host. */
    OPEN,
    /** Not open on another host, which is there. */
    CLOSED,
    /** On a host that gave no sign lately. */
    GONE
  }

  /**
   * The host that has the overlay of a live image.
   *
   * @param host its name
   * @param formerName as {@link LiveRecord#formerName}
   * @param id of the host, since several may have one name; empty if it is not known
   */
  public record Home(String host, State state, @Nullable String formerName, String id) {
    /** A host that is known by its name alone. */
    public Home(String host, State state, @Nullable String formerName) {
      this(host, state, formerName, "");
    }
  }

  /**
   * A stored disk. It is kept, whatever becomes of its version.
   *
   * @param image name
   * @param version number
   * @param id fingerprint of the image manifest, hexadecimal
   * @param disk number, from 0
   */
  public record Base(String image, long version, String id, int disk) {
    /** {@code NAME@V}. */
    public String name() {
      return image + "@" + version;
    }
  }
}
