package io.intarsia.library.view;

/**
 * A partition, volume or disk whose files a version does not show, or may show wrongly.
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

    /** It holds the root, but the guest may see other files there. */
    UNCERTAIN_SYSTEM
  }
}
