package io.intarsia.catalog;

/** A user's or group's permission on an image. Each includes the previous ones. */
public enum AccessRight {
  /** See the image and read its versions. */
  READ,
  /** Add versions and describe the image. */
  WRITE,
  /** Everything that the owner may do. */
  ADMIN;

  /** Whether this permission includes {@code needed}. */
  public boolean includes(AccessRight needed) {
    return compareTo(needed) >= 0;
  }
}
