package io.intarsia.server.page;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.command.report.ImageText;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.overview.ImageCondition;
import io.intarsia.library.overview.ImageStatus;
import io.intarsia.library.space.SpaceReport;
import io.intarsia.remote.protocol.MalformedMessageException;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The images that the user may read, filtered by {@code ?label} and {@code ?mark}, and sorted by
 * {@code ?sort=KEY}, or in reverse by -KEY.
 */
public final class ImagesPage {
  /** The one value of {@code ?mark} without a count, which would read a file for each image. */
  public static final String CLOUD = "cloud";

  private static final int PAGE_SIZE = 100;

  private ImagesPage() {}

  /** The parameters of the list; each is empty if it is absent. */
  public record Query(String label, String mark, String sort) {
    public static final Query ALL = new Query("", "", "");

    public PageUrl address() {
      PageUrl address = PageUrl.of("images");
      for (var each :
          List.of(Map.entry("sort", sort), Map.entry("label", label), Map.entry("mark", mark))) {
        if (!each.getValue().isEmpty()) {
          address.with(each.getKey(), each.getValue());
        }
      }
      return address;
    }

    public Query withMark(String other) {
      return new Query(label, other, sort);
    }

    public Query withSort(String other) {
      return new Query(label, mark, other);
    }
  }

  public static void show(Visit visit) throws IOException {
    Query query = new Query(visit.value("label"), visit.value("mark"), visit.value("sort"));
    List<ImageStatus> labeled = labeled(visit, query.label);
    SpaceReport space;
    try {
      space = StoreState.space(visit);
    } catch (IOException e) {
      DebugLog.ignored("cannot measure the space of the images", e);
      space = SpaceReport.NONE; // the list must also work if the index is damaged
    }
    Paginated<ImageRow> page =
        ImageRow.page(visit, marked(visit, labeled, query.mark), space, query.sort, PAGE_SIZE);
    Set<String> vms = vms(visit);
    Map<String, Object> values =
        new HashMap<>(Map.of("rows", page, "query", query, "space", space, "vms", vms));
    values.put("origins", origins(visit, page.items(), vms));
    values.put("counts", counts(visit, query.label));
    values.put(
        "marks",
        ImageMarks.of(visit, page.items().stream().map(row -> row.image().name()).toList()));
    visit.show("Images", "images.jte", values);
  }

  private static List<ImageStatus> labeled(Visit visit, String label) throws IOException {
    return visit.library().overview().statuses().values().stream()
        .filter(each -> label.isEmpty() || ImageText.hasLabel(each.image(), label))
        .toList();
  }

  /** How many images have each mark, among those with a label, or among all if that is empty. */
  public static List<ImageCondition.Count> counts(Visit visit, String label) throws IOException {
    return visit
        .library()
        .cached(
            List.of(ImageCondition.class, label),
            () -> ImageCondition.counts(labeled(visit, label)));
  }

  private static List<ImageStatus> marked(Visit visit, List<ImageStatus> images, String mark)
      throws IOException {
    if (mark.isEmpty()) {
      return images;
    }
    if (mark.equals(CLOUD)) {
      List<String> names = images.stream().map(each -> each.image().name()).toList();
      Set<String> offered = visit.library().cloudOffers(names).byImage().keySet();
      return images.stream().filter(each -> offered.contains(each.image().name())).toList();
    }
    ImageCondition filter =
        Arrays.stream(ImageCondition.values())
            .filter(each -> each.key().equals(mark))
            .findAny()
            .orElseThrow(() -> new MalformedMessageException("there is no mark '" + mark + "'"));
    return images.stream().filter(filter::selects).toList();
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
