package io.intarsia.library.history;

import io.intarsia.catalog.Image;
import io.intarsia.library.cloud.PlainJson;
import io.intarsia.library.cloud.ProjectNames;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells misspelled owners and grantees from real ones, because whoever gets such a name later would
 * get the image. A store without accounts takes any name: its users are not set up yet, or are not
 * its own.
 */
public final class KnownUsers {
  private KnownUsers() {}

  /**
   * Accepts accounts and their groups, the users and groups of this host, OpenStack projects, and
   * the names that images already use, such as those that {@code push} has copied.
   *
   * @param subjects user names, and {@code @NAME} for groups
   */
  public static void require(Workspace workspace, Collection<String> subjects) throws IOException {
    for (String subject : subjects) {
      if (!ProjectNames.matchesProjects(subject)
          && !subject.equals(workspace.permissions().principal().name())
          && isMissingAccount(workspace, subject)
          && !isOnHost(subject)
          && !isInUse(workspace, subject)) {
        throw new LibraryException(
            "unknown %s '%s'; check the spelling, or confirm it with 'intarsia access --force'"
                .formatted(subject.startsWith("@") ? "group" : "user", subject));
      }
    }
  }

  /** Whether this host has the user or {@code @group}. */
  public static boolean isOnHost(String subject) throws IOException {
    var names = FileSystems.getDefault().getUserPrincipalLookupService();
    try {
      if (subject.startsWith("@")) {
        names.lookupPrincipalByGroupName(subject.substring(1));
      } else {
        names.lookupPrincipalByName(subject);
      }
      return true;
    } catch (UserPrincipalNotFoundException e) {
      return false;
    }
  }

  private static boolean isMissingAccount(Workspace workspace, String subject) throws IOException {
    Set<String> names = ofAccounts(workspace);
    return !names.isEmpty() && !names.contains(subject);
  }

  private static boolean isInUse(Workspace workspace, String subject) throws IOException {
    for (Image image : workspace.catalog().images()) {
      if (image.owner().equals(subject) || image.details().access().containsKey(subject)) {
        return true;
      }
    }
    return false;
  }

  /** The names and groups in the service file {@code accounts}. */
  private static Set<String> ofAccounts(Workspace workspace) throws IOException {
    Set<String> names = new HashSet<>();
    String json = ServiceFiles.read(workspace, "accounts");
    if (json != null
        && PlainJson.object(PlainJson.parse(json).get("accounts")).get("all")
            instanceof List<?> entries) {
      for (Object entry : entries) {
        Map<String, @Nullable Object> account =
            PlainJson.object(PlainJson.object(entry).get("account"));
        names.add(String.valueOf(account.get("name")));
        PlainJson.texts(account.get("groups")).forEach(group -> names.add("@" + group));
      }
    }
    return names;
  }
}
