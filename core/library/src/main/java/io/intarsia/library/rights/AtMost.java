package io.intarsia.library.rights;

import io.intarsia.catalog.AccessRight;
import java.util.Set;

/**
 * What a user may do at most, whatever other rights there are: that of the token with which the
 * user came.
 *
 * @param right to images; {@code WRITE} stands for adding versions, and no other change
 * @param images names of those that are meant; empty for all
 */
public record AtMost(AccessRight right, Set<String> images) {
  /** No limit. */
  public static final AtMost ALL = new AtMost(AccessRight.ADMIN, Set.of());

  public AtMost {
    images = Set.copyOf(images);
  }

  /** Whether this leaves the user a right to an image, should there be one. */
  boolean allows(AccessRight needed, String image) {
    return (needed == AccessRight.READ || right == AccessRight.ADMIN) && isMeant(image);
  }

  /** Whether this lets the user add versions to an image, should there be the right to it. */
  boolean allowsVersions(String image) {
    return allowsVersions() && isMeant(image);
  }

  /** The same of some image. */
  boolean allowsVersions() {
    return right.includes(AccessRight.WRITE);
  }

  private boolean isMeant(String image) {
    return images.isEmpty() || images.contains(image);
  }
}
