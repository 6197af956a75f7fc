package io.intarsia.server.glance;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.library.Library;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.rights.ImageRights;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Has the library allow what visibility, members, protection and owner of an image say. */
final class StoredRights {
  private StoredRights() {}

  /**
   * Brings them in line where they changed. Rights of users who come by other ways stay as they
   * are.
   *
   * @param library of a user who may change them
   * @param stored the image as it is now
   * @param before null for one that is new to the library
   */
  static void update(
      Library library, ImageSummary stored, @Nullable GlanceImage before, GlanceImage after)
      throws IOException {
    if (before == null || !FoundImage.access(before).equals(FoundImage.access(after))) {
      List<AccessGrant> changes =
          changes(
              stored,
              before == null
                  ? stored.details().access().keySet()
                  : FoundImage.access(before).keySet(),
              FoundImage.access(after));
      if (!changes.isEmpty()) {
        library.changeAccess(stored.name(), changes);
      }
    }
    boolean isProtected = after.is("protected");
    if (isProtected && !stored.locked()) {
      library.lock(stored.name(), "protected in OpenStack", false);
    } else if (!isProtected && stored.locked()) {
      library.setLocked(stored.name(), false);
    }
    String owner = Projects.user(after.text("owner"));
    if (!owner.equals(stored.owner())) {
      library.setOwner(stored.name(), owner);
    }
  }

  /**
   * What changes in the access list.
   *
   * @param before whom the image was shared with; who lost the right by other ways stays without
   */
  private static List<AccessGrant> changes(
      ImageSummary stored, Set<String> before, Map<String, AccessRight> wanted) {
    Map<String, AccessRight> present = stored.details().access();
    List<AccessGrant> changes = new ArrayList<>();
    for (String subject : present.keySet()) {
      boolean isOurs = subject.equals(ImageRights.EVERYBODY) || Projects.isProject(subject);
      if ((isOurs || before.contains(subject)) && !wanted.containsKey(subject)) {
        changes.add(new AccessGrant(subject, null));
      }
    }
    wanted.forEach((subject, right) -> {
      if (!present.containsKey(subject) && !before.contains(subject)) {
        changes.add(new AccessGrant(subject, right));
      }
    });
    return changes;
  }
}
