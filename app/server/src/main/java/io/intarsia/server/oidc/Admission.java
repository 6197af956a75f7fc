package io.intarsia.server.oidc;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which of a provider's users may log in. At a public provider, anyone can register.
 *
 * @param groups if there are any, each login requires one of them
 * @param admitsAnyone whether users get an account if there are no such groups
 */
public record Admission(Set<String> groups, boolean admitsAnyone) {
  public Admission {
    groups = groups.stream().map(Admission::withoutRoot).collect(Collectors.toUnmodifiableSet());
  }

  public boolean admits(OidcUser user, boolean hasAccount) {
    if (groups.isEmpty()) {
      return admitsAnyone || hasAccount;
    }
    List<String> own = user.groups();
    return own != null && own.stream().map(Admission::withoutRoot).anyMatch(groups::contains);
  }

  /** Keycloak reports a group as a path. */
  public static String withoutRoot(String group) {
    return group.startsWith("/") ? group.substring(1) : group;
  }
}
