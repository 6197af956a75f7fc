package io.intarsia.library.checkin.guide;

/**
 * Hints from a stored version for an image that is probably derived from it.
 *
 * @param blocks the positions of chunks on its disks
 * @param files the chunks of its files
 */
public record Guides(Guide blocks, FileGuide files) {
  /** Guides without hints. */
  public static Guides none() {
    return new Guides(Guide.none(), FileGuide.none());
  }
}
