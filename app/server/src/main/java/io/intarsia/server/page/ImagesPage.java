package io.intarsia.server.page;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.command.report.ImageText;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.scan.ScanFindings;
import io.intarsia.library.space.SpaceReport;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** All images that the user may read, sorted by {@code ?sort=KEY}, or in reverse by -KEY. */
public final class ImagesPage {
  private static final int PAGE_SIZE = 100;

  private ImagesPage() {}

  public static void show(Visit visit) throws IOException {
    String label = visit.value("label");
    List<ImageSummary> images =
        visit.library().list().stream()
            .filter(image -> label.isEmpty() || ImageText.hasLabel(image, label))
            .toList();
    SpaceReport space;
    try {
      space = StoreState.space(visit);
    } catch (IOException e) {
      DebugLog.ignored("cannot measure the space of the images", e);
      space = SpaceReport.NONE; // the list must also work if the index is damaged
    }
    String sort = visit.value("sort");
    var rows = ImageRow.of(visit, images, space).stream().sorted(ImageRow.order(sort)).toList();
    var page = Paginated.of(visit, rows, PAGE_SIZE);
    Set<String> vms = vms(visit);
    Map<String, Object> values =
        new HashMap<>(Map.of("rows", page, "label", label, "sort", sort, "space", space));
    values.put("vms", vms);
    values.put("origins", origins(visit, page.items(), vms));
    values.put("findings", findings(visit));
    visit.show("Images", "images.jte", values);
  }

  private static Map<String, ImageOrigin> origins(
      Visit visit, List<ImageRow> rows, Set<String> vms) {
    Map<String, ImageOrigin> origins = new HashMap<>();
    for (ImageRow row : rows) {
      String name = row.image().name();
      ImageOrigin origin = vms.contains(name) ? null : ImageOrigin.of(visit.library(), row.image());
      if (origin != null) {
        origins.put(name, origin);
      }
    }
    return origins;
  }

  /** The number of unaccepted scan findings in each default version. */
  private static Map<String, Integer> findings(Visit visit) {
    try {
      return visit.library().findings().list().stream()
          .filter(each -> each.isDefault() && !each.isAccepted() && each.count() > 0)
          .collect(Collectors.toMap(ScanFindings::image, ScanFindings::count, Integer::sum));
    } catch (IOException e) {
      return Map.of(); // the start page reports the damage
    }
  }

  /** The images that hold the backups of a VM. */
  private static Set<String> vms(Visit visit) {
    try {
      return visit.library().backups().list().stream()
          .map(BackupStatus::image)
          .collect(Collectors.toSet());
    } catch (IOException e) {
      return Set.of(); // the start page reports the damage
    }
  }
}
