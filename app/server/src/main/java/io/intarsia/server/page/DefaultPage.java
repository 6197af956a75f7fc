package io.intarsia.server.page;

import io.intarsia.catalog.ReleaseState;
import io.intarsia.command.report.StatusReport;
import io.intarsia.library.LocalServices;
import io.intarsia.library.history.Ancestor;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.overview.CloudOffers;
import io.intarsia.library.publish.PublishService.Publication;
import io.intarsia.library.release.DefaultChange;
import io.intarsia.library.status.ShortList;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.eclipse.jetty.http.HttpStatus;
import org.jspecify.annotations.Nullable;

/**
 * The confirmation of a release or a rollback.
 *
 * @param derived the first of the derived images
 * @param derivedCount the number of all of them
 * @param offer null unless OpenStack offers the image
 */
public record DefaultPage(
    DefaultChange change,
    List<DerivedImage> derived,
    int derivedCount,
    List<Publication> publications,
    CloudOffers.@Nullable Offer offer) {

  private static final int MAX_DERIVED = 20;

  private static DefaultPage of(Visit visit) throws IOException {
    LocalServices library = visit.library();
    DefaultChange change = library.defaults().plan(visit.version());
    String image = change.version().name();
    List<String> names = DerivedImage.names(library, image);
    return new DefaultPage(
        change,
        DerivedImage.of(library, image, names.stream().limit(MAX_DERIVED).toList()),
        names.size(),
        library.publishing().list().stream()
            .filter(each -> each.image().equals(image))
            .filter(each ->
                each.followsDefault() || !Collections.disjoint(each.versions(), change.withdrawn()))
            .toList(),
        ImageMarks.offers(visit, List.of(image)).byImage().get(image));
  }

  static void ask(Visit visit) throws IOException {
    of(visit).show(visit, false);
  }

  /** Asks again if anything that the user was shown has changed. */
  static void confirm(Visit visit) throws IOException {
    DefaultPage page = of(visit);
    if (visit.form("seen").equals(page.digest())) {
      visit.library().defaults().apply(page.change);
      visit.redirect(PageUrl.of("images", page.change.version().name()));
    } else {
      visit.response().setStatus(HttpStatus.CONFLICT_409);
      page.show(visit, true);
    }
  }

  static void unpin(Visit visit) throws IOException {
    visit.library().defaults().unpin(visit.version());
    visit.redirect(PageUrl.of("images", visit.part("image")));
  }

  private void show(Visit visit, boolean isStale) throws IOException {
    List<VersionSummary> versions = visit.library().versions(change.version().name());
    VersionSummary version = visit.library().show(change.version()).summary();
    List<Mark> marks =
        ImageMarks.of(visit, List.of()).ofVersion(version, versions).stream()
            .map(mark ->
                mark.withSteps(mark.steps().stream().filter(Mark.Link.class::isInstance).toList()))
            .toList();
    ImageHeader head = ImageHeader.of(visit, ImageHeader.VERSIONS, version.version());
    visit.show(
        action() + "?",
        "default.jte",
        Map.of("head", head, "page", this, "marks", marks, "isStale", isStale));
  }

  /** Changes with anything that the page says. */
  public String digest() {
    byte[] text = toString().getBytes(StandardCharsets.UTF_8);
    return Fingerprint.ofChunk(text, 0, text.length).toHex();
  }

  public String action() {
    if (change.isRollback()) {
      return "Roll back to " + change.version();
    }
    return (change.status().state() == ReleaseState.WITHDRAWN ? "Restore " : "Release ")
        + change.version();
  }

  /** What speaks against the version, as the command line says it; null if nothing does. */
  public @Nullable String objection() {
    return StatusReport.objection(change.status()).orElse(null);
  }

  /** The versions that are withdrawn, as text. */
  public String withdrawn() {
    return names(change.withdrawn());
  }

  private String names(List<Integer> numbers) {
    return ShortList.of(
        numbers.stream().map(each -> change.version().name() + "@" + each).toList());
  }

  /** The rest of a sentence that starts with the derived image's name. */
  public String effectOn(DerivedImage image) {
    Ancestor base = image.base();
    if (base == null) {
      return "is not affected.";
    }
    int chosen = Objects.requireNonNull(change.version().version());
    if (base.version() == chosen) {
      return "is derived from " + base + ", which will be current.";
    }
    return base.version() > chosen && !change.status().state().wasNeverReleased()
        ? "contains " + base + ", and should be rolled back too."
        : "is derived from " + base + ", and will be outdated until it is rebased.";
  }

  public String effectOn(Publication publication) {
    String subject =
        publication.link() == null
            ? "The public download"
            : "The secret link " + publication.link();
    List<Integer> ended =
        publication.versions().stream().filter(change.withdrawn()::contains).toList();
    if (!publication.followsDefault()) {
      return subject + " of " + names(ended) + " will end.";
    }
    return subject
        + " will serve "
        + change.version()
        + (ended.isEmpty() ? "." : ", and no longer " + names(ended) + ".");
  }
}
