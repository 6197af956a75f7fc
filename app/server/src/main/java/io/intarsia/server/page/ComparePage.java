package io.intarsia.server.page;

import io.intarsia.library.compare.PackageComparison;
import io.intarsia.library.coverage.Relevance;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.packages.InstalledSoftware;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Compares two versions: files by directory, and packages. */
final class ComparePage {
  private static final int MAX_SUGGESTIONS = 1000;

  private ComparePage() {}

  /** Asks for two versions, or redirects to their comparison once both are given. */
  static void choose(Visit visit) throws IOException {
    String from = visit.value("from");
    String to = visit.value("to");
    if (!from.isEmpty() && !to.isEmpty()) {
      visit.redirect(VersionPair.of(visit.library(), from, to).address());
      return;
    }
    List<String> names =
        visit.library().list().stream().map(ImageSummary::name).limit(MAX_SUGGESTIONS).toList();
    visit.show(
        "Compare two versions", "compare-form.jte", Map.of("names", names, "from", from, "to", to));
  }

  static void show(Visit visit) throws IOException {
    VersionPair sides = VersionPair.of(visit);
    visit.show(
        title(sides),
        "compare.jte",
        Map.of(
            "sides",
            sides,
            "files",
            ComparedFiles.of(visit, sides, visit.value("in")),
            "unexamined",
            unexamined(visit, sides)));
  }

  static void packages(Visit visit) throws IOException {
    VersionPair sides = VersionPair.of(visit);
    InstalledSoftware a = visit.library().software(sides.a());
    InstalledSoftware b = visit.library().software(sides.b());
    PackageComparison packages = PackageComparison.of(a.packages(), b.packages());
    List<Unexamined> unexamined = new ArrayList<>(unexamined(visit, sides));
    a.notes().forEach(note -> unexamined.add(Unexamined.ofPackages(sides.a(), note)));
    b.notes().forEach(note -> unexamined.add(Unexamined.ofPackages(sides.b(), note)));
    visit.show(
        title(sides),
        "compare-packages.jte",
        Map.of("sides", sides, "packages", packages, "unexamined", unexamined));
  }

  private static List<Unexamined> unexamined(Visit visit, VersionPair sides) throws IOException {
    return new Relevance(visit.library().coverage()).ofComparison(sides.a(), sides.b());
  }

  private static String title(VersionPair sides) {
    return sides.from() + " and " + sides.to();
  }
}
