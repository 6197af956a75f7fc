package io.intarsia.library.rights;

import java.util.Set;

/**
 * The user on whose behalf a library works. A user who can open the files of a store is its
 * administrator.
 *
 * @param name becomes the owner of the images that the user checks in first
 * @param groups names of the user's groups
 * @param administrator may do everything
 * @param atMost holds for administrators, too
 */
public record Principal(String name, Set<String> groups, boolean administrator, AtMost atMost) {
  public Principal {
    groups = Set.copyOf(groups);
  }

  /** A user without such a limit. */
  public Principal(String name, Set<String> groups, boolean administrator) {
    this(name, groups, administrator, AtMost.ALL);
  }

  /** An administrator. */
  public Principal(String name) {
    this(name, Set.of(), true);
  }

  /** Whether the user may do less than the rights say. */
  public boolean isLimited() {
    return !atMost.equals(AtMost.ALL);
  }

  /** The user who runs this process. */
  public static Principal ofProcess() {
    return new Principal(System.getProperty("user.name", ""));
  }
}
