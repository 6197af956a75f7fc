package io.intarsia.server.page;

import io.intarsia.library.history.VersionSummary;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The page of an image: its state, and its versions, the newest first. */
final class VersionsPage {
  private static final int PAGE_SIZE = 100;

  private VersionsPage() {}

  static void show(Visit visit) throws IOException {
    List<VersionSummary> versions = visit.library().versions(visit.part("image"));
    ImageHeader head = ImageHeader.of(visit, ImageHeader.VERSIONS);
    Map<String, Object> values = new HashMap<>(Map.of("head", head));
    Paginated<VersionSummary> page = Paginated.of(visit, versions.reversed(), PAGE_SIZE);
    String name = head.image().name();
    values.put("marks", ImageMarks.of(visit, List.of(name)));
    values.put("all", versions);
    values.put("versions", page);
    values.put("options", visit.library().releases().options(name));
    values.put("changes", VersionChanges.of(visit, versions, page.items()));
    values.put("downloads", VersionDownloads.of(visit.library(), head));
    values.put("origin", ImageOrigin.of(visit.library(), head.image()));
    visit.show(head.image().name(), "versions.jte", values);
  }
}
