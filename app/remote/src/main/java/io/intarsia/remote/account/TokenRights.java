package io.intarsia.remote.account;

import io.intarsia.catalog.AccessRight;

/** What a token allows at most, of all that its user may do. */
public enum TokenRights {
  /** Only the feed of outdated images, also with the token in the address. */
  FEED(AccessRight.READ),
  /** Read images. */
  READ(AccessRight.READ),
  /** Add versions, too. */
  WRITE(AccessRight.WRITE),
  /** Everything. */
  ALL(AccessRight.ADMIN);

  private final AccessRight most;

  TokenRights(AccessRight most) {
    this.most = most;
  }

  /** The right to images that it goes up to. */
  public AccessRight most() {
    return most;
  }
}
