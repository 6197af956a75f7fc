package io.intarsia.library.rights;

import io.intarsia.library.record.VersionTrust;
import java.util.Set;

/**
 * The user on whose behalf a library works. Anyone who can open a store's files is its
 * administrator.
 *
 * @param name becomes the owner of the images that the user creates
 * @param groups the names of the user's groups
 * @param administrator whether the user has all permissions
 * @param atMost the token's limit, which also applies to administrators
 */
public record Principal(String name, Set<String> groups, boolean administrator, AtMost atMost) {
  public Principal {
    groups = Set.copyOf(groups);
  }

  /** Creates a user without a token limit. */
  public Principal(String name, Set<String> groups, boolean administrator) {
    this(name, groups, administrator, AtMost.ALL);
  }

  /** An administrator. */
  public Principal(String name) {
    this(name, Set.of(), true);
  }

  /** Whether a token restricts the user's permissions. */
  public boolean isLimited() {
    return atMost.isLimit();
  }

  /** The highest trust that a version can have if this user adds it. */
  public VersionTrust trust() {
    if (isLimited()) {
      return VersionTrust.of(VersionTrust.Source.LIMITED_TOKEN);
    }
    return administrator ? VersionTrust.ADMINISTRATOR : VersionTrust.ofUser(name);
  }

  /** A limited token or SSH key may have been lent to someone who does not trust its account. */
  public boolean trusts(VersionTrust version) {
    return version.equals(VersionTrust.ADMINISTRATOR)
        || (!isLimited() && version.equals(VersionTrust.ofUser(name)));
  }

  /** The user who runs this process. */
  public static Principal ofProcess() {
    return new Principal(System.getProperty("user.name", ""));
  }
}
