package io.intarsia.server.start;

import io.intarsia.catalog.AccessRight;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.scan.ScanFindings;
import io.intarsia.server.page.NextSteps;
import io.intarsia.server.page.PageUrl;
import io.intarsia.server.page.Paginated;
import io.intarsia.server.page.Visit;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The scan findings for one image or all, and which of them have been accepted. */
final class FindingsPage {
  private static final int PAGE_SIZE = 100;

  private FindingsPage() {}

  static void show(Visit visit) throws IOException {
    String name = visit.part("image");
    if (!name.isEmpty()) {
      visit.library().image(name); // fails if the image does not exist
    }
    List<ScanFindings> all =
        visit.library().findings().list().stream()
            .filter(each -> name.isEmpty() || each.image().equals(name))
            .sorted(Comparator.comparing(ScanFindings::isAccepted))
            .toList();
    Paginated<ScanFindings> shown = Paginated.of(visit, all, PAGE_SIZE);
    ImagePermissions permissions = new ImagePermissions(visit.user());
    Set<String> writable = new HashSet<>();
    for (ScanFindings each : shown.items()) {
      ImageSummary image = visit.library().image(each.image());
      if (permissions.has(AccessRight.WRITE, image.name(), image.owner(), image.details())) {
        writable.add(image.name());
      }
    }
    visit.show(
        name.isEmpty() ? "Scan findings" : "Findings in " + name,
        "findings.jte",
        Map.of(
            "findings",
            shown,
            "writable",
            writable,
            "isAll",
            name.isEmpty(),
            "steps",
            new NextSteps(visit.library().overview().statuses())));
  }

  static void accept(Visit visit) throws IOException {
    String image = visit.part("image");
    visit
        .library()
        .findings()
        .accept(image, visit.form("findings"), !visit.form("accepted").equals("no"));
    visit.redirect(
        visit.form("back").equals("all") ? PageUrl.of("findings") : PageUrl.of("findings", image));
  }
}
