package io.intarsia.server.page;

import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.maintenance.RecoveryService;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.server.api.CommandWork;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Removed versions, including those of images that have none left. */
final class RemovedPage {
  private static final int PAGE_SIZE = 100;

  private RemovedPage() {}

  static void show(Visit visit) throws IOException {
    String image = visit.value("image");
    List<VersionSummary> versions =
        visit.library().removed(image.isEmpty() ? null : image).stream()
            .sorted(Comparator.comparing(each -> String.valueOf(each.removed())))
            .toList();
    var values = Map.of("versions", Part.of(visit, versions.reversed(), PAGE_SIZE));
    visit.show("Removed versions" + (image.isEmpty() ? "" : " of " + image), "removed.jte", values);
  }

  static void undelete(Visit visit) throws IOException {
    ImageReference version = visit.version();
    // purging nothing makes the same permission check, before a job is created
    RecoveryService.of(visit.library()).purge(version.name(), List.of());
    var work = CommandWork.of(List.of("undelete", "--", version.toString()));
    var job = visit.jobs().start(visit.user(), "undelete", version.name(), null, work);
    visit.redirect(Address.of("jobs", job.id()));
  }
}
