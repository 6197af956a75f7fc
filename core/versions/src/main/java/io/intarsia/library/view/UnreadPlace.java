package io.intarsia.library.view;

/**
 * A partition, volume, disk or mount point whose files a version does not show, or may show
 * wrongly.
 *
 * @param name as used in paths
 * @param message a complete clause that names the place and gives the reason
 */
public record UnreadPlace(String name, Kind kind, String message, Reach reach) {
  /** Which answers about the version or path in question the place can change. */
  public enum Reach {
    /** Any answer. */
    PATH,
    /** Only those that descend into subdirectories. */
    BELOW,
    /** None that is known, or only through a documented limit. It deserves a notice. */
    NONE
  }

  public UnreadPlace(String name, Kind kind, String message) {
    this(name, kind, message, Reach.PATH);
  }

  /** This place, with at most the given reach. */
  public UnreadPlace limitedTo(Reach most) {
    return most.compareTo(reach) > 0 ? new UnreadPlace(name, kind, message, most) : this;
  }

  /** How a place affects the files that are shown. Clients reject kinds they do not know. */
  public enum Kind {
    /** None of its files are known, and it could be the root file system. */
    POSSIBLE_ROOT,

    /** None of its files are known. */
    OTHER,

    /** Some of its files are missing or may be wrong. */
    PARTIAL,

    /** All its files are listed, but some have no readable data. */
    ABSENT_DATA,

    /** It is a mount point, and the guest's mount was not followed. */
    MOUNT,

    /** It holds the root, but the guest may see other files there. */
    UNCERTAIN_SYSTEM,

    /** It is a package database that could not be read completely. */
    PACKAGES,
    /** The full-text index lacks some of its files. Only clients use this kind. */
    TEXT_INDEX
  }

  public static UnreadPlace unread(String name, Kind kind, String reason) {
    return new UnreadPlace(name, kind, name + " was not examined: " + reason);
  }

  public static UnreadPlace ofMount(String point, String problem) {
    return new UnreadPlace(
        point, Kind.MOUNT, "a mount was not examined, so files may be missing: " + problem);
  }

  /** Whether it is a part of a disk, and none of its files are known. */
  public boolean isUnread() {
    return kind == Kind.POSSIBLE_ROOT || kind == Kind.OTHER;
  }
}
