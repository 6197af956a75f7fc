package io.intarsia.remote.account;

import io.intarsia.catalog.AccessRight;

/** The upper limit that a token puts on its user's permissions. */
public enum TokenRights {
  /** Only the feed of outdated images. This token may be passed in the URL. */
  FEED(AccessRight.READ),
  /** Read images. */
  READ(AccessRight.READ),
  /** Read images and add versions. */
  WRITE(AccessRight.WRITE),
  /** Like {@link #WRITE}, and choose default versions. */
  RELEASE(AccessRight.WRITE),
  /** Everything. */
  ALL(AccessRight.ADMIN);

  private final AccessRight maxPermission;

  TokenRights(AccessRight maxPermission) {
    this.maxPermission = maxPermission;
  }

  /** The highest image permission that the token allows. */
  public AccessRight maxPermission() {
    return maxPermission;
  }
}
