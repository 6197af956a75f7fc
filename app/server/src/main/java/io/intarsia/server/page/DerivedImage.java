package io.intarsia.server.page;

import io.intarsia.library.LocalServices;
import io.intarsia.library.history.Ancestor;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An image that has a version derived directly from another image.
 *
 * @param base the version of that other image which its default version contains; null if none
 */
public record DerivedImage(String name, @Nullable Ancestor base) {
  private static final int PAGE_SIZE = 100;

  /** The names of the images derived from one, sorted. A base can have thousands. */
  static List<String> names(LocalServices library, String image) throws IOException {
    return library.cached(
        List.of(DerivedImage.class, image),
        () ->
            library.derived(image).stream()
                .map(VersionSummary::image)
                .distinct()
                .sorted()
                .toList());
  }

  static List<DerivedImage> of(LocalServices library, String base, List<String> names)
      throws IOException {
    List<DerivedImage> images = new ArrayList<>();
    for (String name : names) {
      List<Ancestor> ancestors = library.ancestors(new ImageReference(name, null));
      images.add(
          new DerivedImage(
              name,
              ancestors.stream()
                  .filter(each -> each.image().equals(base))
                  .findFirst()
                  .orElse(null)));
    }
    return images;
  }

  /** The <i>Derived</i> tab. */
  static void showAll(Visit visit) throws IOException {
    ImageHeader head = ImageHeader.of(visit, ImageHeader.DERIVED);
    String base = head.image().name();
    Paginated<String> page = Paginated.of(visit, names(visit.library(), base), PAGE_SIZE);
    visit.show(
        "Images derived from " + base,
        "derived.jte",
        Map.of(
            "head",
            head,
            "page",
            page,
            "images",
            of(visit.library(), base, page.items()),
            "marks",
            ImageMarks.of(visit, page.items())));
  }
}
