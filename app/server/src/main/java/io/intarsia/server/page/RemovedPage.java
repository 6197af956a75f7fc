package io.intarsia.server.page;

import io.intarsia.library.history.VersionSummary;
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
    Paginated<VersionSummary> part = Paginated.of(visit, versions.reversed(), PAGE_SIZE);
    List<String> images = part.items().stream().map(VersionSummary::image).distinct().toList();
    var allowed = images.stream().filter(name -> mayUndelete(visit, name)).toList();
    var values = Map.of("versions", part, "allowed", allowed, "key", FormKey.random());
    visit.show("Removed versions" + (image.isEmpty() ? "" : " of " + image), "removed.jte", values);
  }

  private static boolean mayUndelete(Visit visit, String image) {
    try {
      visit.library().recovery().purge(image, List.of()); // only checks the permission
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  static void undelete(Visit visit) throws IOException {
    ImageReference version = visit.version();
    // purging nothing makes the same permission check, before a job is created
    visit.library().recovery().purge(version.name(), List.of());
    var work = CommandWork.of(List.of("undelete", "--", version.toString()));
    var job = visit.jobs().start(visit.user(), "undelete", version.name(), visit.form("key"), work);
    visit.redirect(PageUrl.of("jobs", job.id()));
  }
}
