package io.intarsia.server.page;

import static java.util.Comparator.comparing;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.library.LocalServices;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.space.SpaceReport;
import java.io.IOException;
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
  private static final RecentlyUsed<String, String> SYSTEMS = new RecentlyUsed<>(100_000);

  /** A short list waits for its systems. A long one is shown at once, and fills in later. */
  private static final int FEW = 20;

  private static final Duration WAIT_FOR_FEW = Duration.ofSeconds(5);
  private static final Duration WAIT_FOR_MANY = Duration.ofMillis(150);

  static List<ImageRow> of(Visit visit, List<ImageSummary> images, SpaceReport space)
      throws IOException {
    LocalServices library = visit.library();
    var unknown = images.stream().filter(i -> SYSTEMS.known(key(library, i)) == null).toList();
    if (!unknown.isEmpty()) {
      List<Callable<Boolean>> work = List.of(() -> detectSystems(library, unknown));
      long endNanos =
          System.nanoTime() + (unknown.size() <= FEW ? WAIT_FOR_FEW : WAIT_FOR_MANY).toNanos();
      BackgroundTasks.awaitEach(visit, Boolean.class, "systems", work, endNanos);
    }
    Map<String, Long> sizes = new HashMap<>();
    space.images().forEach(each -> sizes.put(each.image(), each.space().exclusiveBytes()));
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
      images.forEach(image -> published.put(image.name(), "unknown")); // the store is damaged
    }
    List<ImageRow> rows = new ArrayList<>();
    for (ImageSummary image : images) {
      String system = SYSTEMS.known(key(library, image));
      if (system == null) {
        system = "detecting…";
        visit.response().getHeaders().put("Refresh", "2");
      }
      long size = sizes.getOrDefault(image.name(), -1L);
      rows.add(new ImageRow(image, system, size, published.getOrDefault(image.name(), "")));
    }
    return rows;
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

  private static String key(LocalServices library, ImageSummary image) {
    return library.directory() + "/" + image.id() + "@" + image.defaultVersion();
  }

  /** Text ascends, and everything else descends, unless the key starts with a minus. */
  static Comparator<ImageRow> order(String sort) {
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
