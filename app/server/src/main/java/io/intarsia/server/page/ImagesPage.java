package io.intarsia.server.page;

import io.intarsia.command.report.ImageText;
import io.intarsia.library.history.ImageSummary;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** All images that the user may read. */
public final class ImagesPage {
  private static final int PAGE_SIZE = 100;

  private ImagesPage() {}

  public static void show(Visit visit) throws IOException {
    List<ImageSummary> images = visit.library().list();
    String label = visit.value("label");
    boolean byTime = visit.value("sort").equals("changed");
    List<ImageSummary> chosen =
        images.stream()
            .filter(image -> label.isEmpty() || ImageText.hasLabel(image, label))
            .sorted(
                byTime
                    ? Comparator.comparing(ImageSummary::created).reversed()
                    : Comparator.comparing(image -> image.name().toLowerCase(Locale.ROOT)))
            .toList();
    visit.show(
        "Images",
        "images.jte",
        Map.of(
            "images",
            Part.of(visit, chosen, PAGE_SIZE),
            "label",
            label,
            "isEmpty",
            images.isEmpty(),
            "isByTime",
            byTime));
  }
}
