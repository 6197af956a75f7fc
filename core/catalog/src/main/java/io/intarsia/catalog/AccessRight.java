package io.intarsia.catalog;

/** What a user or a group may do with an image. Each right includes those before it. */
public enum AccessRight {
  /** Know of the image, and read its versions. */
  READ,
  /** Add versions, and say what the image is. */
  WRITE,
  /** Everything that the owner may do. */
  ADMIN;

  /** Whether this right is enough for what needs another one. */
  public boolean includes(AccessRight needed) {
    return compareTo(needed) >= 0;
  }
}
