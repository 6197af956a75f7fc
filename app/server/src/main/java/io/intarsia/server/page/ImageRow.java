package io.intarsia.server.page;

import static java.util.Comparator.comparing;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.library.LocalServices;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.overview.ImageCondition;
import io.intarsia.library.overview.ImageStatus;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.space.SpaceReport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** A row of the image list. The exclusive size is negative if it is unknown. */
public record ImageRow(ImageSummary image, String system, long exclusiveBytes, String published) {
  /** The operating systems of versions, which are too slow to read for each view. */
  private static final RecentlyUsed<Key, String> SYSTEMS = new RecentlyUsed<>(100_000);

  private record Key(Path store, long image, int version) {}

  /** A short list waits for its systems. A long one is shown at once, and fills in later. */
  private static final int FEW = 20;

  private static final Duration WAIT_FOR_FEW = Duration.ofSeconds(5);
  private static final Duration WAIT_FOR_MANY = Duration.ofMillis(150);

  /** The requested page. Only its rows' systems are detected, unless they decide the order. */
  static Paginated<ImageRow> page(
      Visit visit, List<ImageStatus> images, SpaceReport space, String sort, int pageSize)
      throws IOException {
    Map<String, Long> sizes = new HashMap<>();
    space.images().forEach(each -> sizes.put(each.image(), each.space().exclusiveBytes()));
    Map<String, String> published = publications(visit.library(), images);
    List<ImageRow> rows = new ArrayList<>();
    for (ImageStatus status : sort.matches("-?state") ? mostUrgentFirst(images, sort) : images) {
      String name = status.image().name();
      rows.add(
          new ImageRow(
              status.image(), "", sizes.getOrDefault(name, -1L), published.getOrDefault(name, "")));
    }
    if (sort.matches("-?system")) {
      return Paginated.of(
          visit, withSystems(visit, rows).stream().sorted(order(sort)).toList(), pageSize);
    }
    if (!sort.matches("-?state")) {
      rows.sort(order(sort));
    }
    Paginated<ImageRow> page = Paginated.of(visit, rows, pageSize);
    return Paginated.of(
        visit, withSystems(visit, page.items()), page.from(), page.total(), pageSize);
  }

  private static List<ImageStatus> mostUrgentFirst(List<ImageStatus> images, String sort) {
    Comparator<ImageStatus> order =
        comparing(ImageCondition.NOT_PATCHED::selects)
            .thenComparing(ImageCondition.REJECTED::selects)
            .thenComparingInt(each -> each.fixable().critical())
            .thenComparingInt(each -> each.fixable().high())
            .thenComparingInt(each -> each.fixable().total())
            .thenComparing(ImageCondition.OUTDATED::selects);
    return images.stream().sorted(sort.startsWith("-") ? order : order.reversed()).toList();
  }

  private static Map<String, String> publications(LocalServices library, List<ImageStatus> images) {
    Map<String, String> published = new HashMap<>();
    try {
      for (var each : library.publishing().list()) {
        String kind = each.link() == null ? "public" : "secret link";
        published.merge(each.image(), kind, (a, b) -> a.equals(b) ? a : "public");
      }
      if (library.publishing().isDisabled()) {
        published.replaceAll((_, _) -> "suspended");
      }
    } catch (IOException e) {
      images.forEach(each -> published.put(each.image().name(), "unknown")); // the store is damaged
    }
    return published;
  }

  private static List<ImageRow> withSystems(Visit visit, List<ImageRow> rows) throws IOException {
    LocalServices library = visit.library();
    List<ImageSummary> unknown =
        rows.stream()
            .map(ImageRow::image)
            .filter(i -> SYSTEMS.known(key(library, i)) == null)
            .toList();
    if (!unknown.isEmpty()) {
      List<Callable<Boolean>> work = List.of(() -> detectSystems(library, unknown));
      long endNanos =
          System.nanoTime() + (unknown.size() <= FEW ? WAIT_FOR_FEW : WAIT_FOR_MANY).toNanos();
      BackgroundTasks.awaitEach(visit, Boolean.class, "systems", work, endNanos);
    }
    List<ImageRow> completed = new ArrayList<>();
    for (ImageRow row : rows) {
      String system = SYSTEMS.known(key(library, row.image));
      if (system == null) {
        system = "detecting…";
        visit.response().getHeaders().put("Refresh", "2");
      }
      completed.add(new ImageRow(row.image, system, row.exclusiveBytes, row.published));
    }
    return completed;
  }

  private static boolean detectSystems(LocalServices library, List<ImageSummary> images) {
    for (ImageSummary image : images) {
      try {
        var found =
            library
                .inspection()
                .softwareWithoutSearch(new ImageReference(image.name(), image.defaultVersion()));
        SYSTEMS.put(key(library, image), found.system() == null ? "" : found.system().name());
      } catch (IOException e) {
        SYSTEMS.put(key(library, image), ""); // the version's page reports the damage
      }
    }
    return true;
  }

  private static Key key(LocalServices library, ImageSummary image) {
    return new Key(library.directory(), image.id(), image.defaultVersion());
  }

  /** Text ascends, and everything else descends, unless the key starts with a minus. */
  private static Comparator<ImageRow> order(String sort) {
    Comparator<ImageRow> order =
        switch (sort.replaceFirst("^-", "")) {
          case "system" -> comparing(ImageRow::system);
          case "version" -> Comparator.comparingLong(row -> -row.image.defaultVersion());
          case "size" -> Comparator.comparingLong(row -> -row.image.virtualBytes());
          case "exclusive" -> Comparator.comparingLong(row -> -row.exclusiveBytes);
          case "published" -> comparing(ImageRow::published).reversed();
          case "changed" -> comparing(row -> row.image.created(), Comparator.reverseOrder());
          case "owner" -> comparing(row -> row.image.owner());
          default -> comparing(row -> row.image.name(), String.CASE_INSENSITIVE_ORDER);
        };
    return sort.startsWith("-") ? order.reversed() : order;
  }
}
