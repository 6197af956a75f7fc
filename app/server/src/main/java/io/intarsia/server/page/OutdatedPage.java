package io.intarsia.server.page;

import io.intarsia.library.history.OutdatedImage;
import io.intarsia.library.overview.Overview;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.server.alert.HealthCheck;
import io.intarsia.server.alert.ImageRemedies;
import io.intarsia.server.alert.OutdatedText;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;

/**
 * The images that a user is responsible for and whose parent has a newer version, as a page and as
 * a feed.
 */
public final class OutdatedPage {
  private static final int PAGE_SIZE = 100;

  private OutdatedPage() {}

  static void show(Visit visit) throws IOException {
    Overview overview = visit.library().overview();
    List<OutdatedImage> all = HealthCheck.outdated(visit.user(), overview);
    visit.show(
        "Outdated images",
        "outdated.jte",
        Map.of(
            "outdated",
            Paginated.of(visit, all, PAGE_SIZE),
            "steps",
            new NextSteps(overview.statuses())));
  }

  /**
   * The comparison of an image's parent version with the default, or the image that it waits for.
   */
  public static PageUrl changes(OutdatedImage image) {
    if (image.hasHiddenParent()) {
      return PageUrl.of("images", image.image());
    }
    return image.waitsFor() != null
        ? PageUrl.of("images", image.waitsFor())
        : PageUrl.of("compare").with("from", image.base()).with("to", image.newest());
  }

  static void feed(Visit visit) throws IOException {
    AtomFeed feed = new AtomFeed("Outdated images of " + visit.user().name(), PageUrl.of("feed"));
    Overview overview = visit.library().overview();
    ImageRemedies remedies = new ImageRemedies(overview.statuses());
    for (OutdatedImage each :
        HealthCheck.outdated(visit.user(), overview).stream().limit(PAGE_SIZE).toList()) {
      feed.add(
          each.image() + "/" + each.base() + "/" + each.newest(),
          each.canRebase()
              ? each.image() + ": " + each.newest() + " is newer than its base " + each.base()
              : each.image() + " " + OutdatedText.problem(each),
          "Image %s %s Run '%s'."
              .formatted(
                  each.image(),
                  OutdatedText.problem(each),
                  remedies.ofOutdated(each.image()).getFirst().command()),
          changes(each),
          visit.library().show(ImageReference.parse(each.newest())).summary().created());
    }
    visit
        .response()
        .getHeaders()
        .put(HttpHeader.CONTENT_TYPE, "application/atom+xml; charset=utf-8")
        .put(HttpHeader.CACHE_CONTROL, "private, no-cache")
        .put("X-Content-Type-Options", "nosniff");
    try (OutputStream out = Content.Sink.asOutputStream(visit.response())) {
      feed.write(out);
    }
  }
}
