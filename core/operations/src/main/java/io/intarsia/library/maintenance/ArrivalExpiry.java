package io.intarsia.library.maintenance;

import io.intarsia.library.cloud.CloudVersion;
import io.intarsia.library.cloud.CloudWarnings;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.history.ArrivalRetention;
import io.intarsia.library.history.ChangeLog;
import io.intarsia.library.history.HistoryChanges;
import io.intarsia.library.history.NeededBase;
import io.intarsia.library.history.RemoveResult;
import io.intarsia.library.history.VersionLists;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.AttachedDisks;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Applies an {@link ArrivalRetention} to a stored image, and spares the versions in use. */
record ArrivalExpiry(Workspace workspace, String name) {
  /**
   * @param cloud the image's versions that OpenStack sees
   */
  RemoveResult plan(ArrivalRetention policy, List<CloudVersion> cloud) throws IOException {
    RemoveResult plan =
        policy.plan(
            name,
            VersionLists.read(workspace, lists -> lists.versions(name)),
            workspace.read(catalog -> ChangeLog.checkIns(workspace, catalog, name)),
            AttachedDisks.of(workspace, name),
            Instant.now());
    Set<Integer> expired = new LinkedHashSet<>(plan.versions());
    List<String> warnings = new ArrayList<>(plan.warnings());
    for (CloudVersion each : cloud) {
      if (each.used() && expired.remove(each.version())) {
        warnings.add(CloudWarnings.spared(name, each.version(), each.id()));
      }
    }
    for (int number : List.copyOf(expired)) {
      for (NeededBase base : neededBases(new ImageReference(name, number))) {
        expired.remove(number);
        warnings.add(base.spared());
      }
    }
    return new RemoveResult(name, List.copyOf(expired), true, warnings, List.of());
  }

  private List<NeededBase> neededBases(ImageReference version) throws IOException {
    try {
      return new HistoryChanges(workspace).remove(version, true).neededBases();
    } catch (NotAllowedException e) {
      return List.of(); // a plan needs only the permission to read
    }
  }
}
