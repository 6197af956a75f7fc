package io.intarsia.library.rights;

import io.intarsia.catalog.AccessRight;
import java.util.Set;

/**
 * The upper limit that a token places on a user's permissions.
 *
 * @param right the highest permission on images; {@code WRITE} allows only adding versions
 * @param images the names of the images that the token covers; empty for all
 * @param mayRelease whether {@code WRITE} also allows choosing the default version
 */
public record AtMost(AccessRight right, Set<String> images, boolean mayRelease) {
  /** No limit. */
  public static final AtMost ALL = new AtMost(AccessRight.ADMIN, Set.of());

  public AtMost {
    images = Set.copyOf(images);
  }

  /** A limit under which only {@code ADMIN} allows choosing the default version. */
  public AtMost(AccessRight right, Set<String> images) {
    this(right, images, false);
  }

  /** Unlike a record's {@code equals}, this generates no classes at start-up. */
  boolean isLimit() {
    return right != AccessRight.ADMIN || !images.isEmpty() || mayRelease;
  }

  /** Whether the limit allows a permission on an image. The user must also hold that permission. */
  boolean allows(AccessRight needed, String image) {
    return (needed == AccessRight.READ || right == AccessRight.ADMIN) && covers(image);
  }

  /**
   * Whether the limit allows adding versions to an image. The user must also hold that permission.
   */
  boolean allowsVersions(String image) {
    return allowsVersions() && covers(image);
  }

  /** Whether the limit allows adding versions to at least one image. */
  public boolean allowsVersions() {
    return right.includes(AccessRight.WRITE);
  }

  private boolean covers(String image) {
    return images.isEmpty() || images.contains(image);
  }
}
