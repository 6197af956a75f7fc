package io.intarsia.library.view;

/**
 * A partition, volume, disk or mount point whose files a version does not show, or may show
 * wrongly.
 *
 * @param name as used in paths
 * @param message a complete clause that names the place and gives the reason
 */
public record UnreadPlace(String name, Kind kind, String message) {

  /** How a place affects the files that are shown. */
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
    UNCERTAIN_SYSTEM
  }

  /** Whether it is a part of a disk, and none of its files are known. */
  public boolean isUnread() {
    return kind == Kind.POSSIBLE_ROOT || kind == Kind.OTHER;
  }
}
