package io.intarsia.nightly.setup;

import io.intarsia.backup.take.ImageName;
import io.intarsia.backup.take.SafetyBackup;
import io.intarsia.backup.take.Vm;
import io.intarsia.library.Library;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.view.AttachedDisks;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the backups of one VM. An image may also hold other versions, even of other VMs. */
final class RestorePoints {
  private RestorePoints() {}

  /** Newest first, including the safety backups of rollbacks. */
  static List<VersionSummary> of(Library library, Vm vm, @Nullable BackupStatus status)
      throws IOException {
    Set<String> images = new LinkedHashSet<>();
    if (status != null) {
      images.add(status.lastGood() == null ? status.image() : status.lastGood().image());
    }
    images.add(ImageName.of(library, vm));
    images.add(SafetyBackup.image(library, vm));
    List<VersionSummary> points = new ArrayList<>();
    for (String image : images) {
      for (VersionSummary version : versions(library, image)) {
        if (AttachedDisks.of(library::cat, image)
            .vm(version.version())
            .equalsIgnoreCase(vm.uuid())) {
          points.add(version);
        }
      }
    }
    points.sort(Comparator.comparing(version -> Instant.parse(version.created())));
    return points.reversed();
  }

  private static List<VersionSummary> versions(Library library, String image) throws IOException {
    try {
      return library.versions(image);
    } catch (NotFoundException e) {
      return List.of();
    }
  }
}
