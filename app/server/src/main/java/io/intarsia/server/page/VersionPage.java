package io.intarsia.server.page;

import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The details and packages of one version. */
final class VersionPage {
  private static final int PAGE_SIZE = 200;

  private VersionPage() {}

  static void show(Visit visit) throws IOException {
    VersionDetails details = visit.library().show(visit.version());
    VersionSummary version = details.summary();
    ImageHeader head = ImageHeader.of(visit, ImageHeader.VERSIONS, version.version());
    Map<String, Object> values = new HashMap<>(Map.of("head", head, "details", details));
    values.put("downloads", VersionDownloads.of(visit.library(), head));
    values.put("restore", RestoreSection.of(visit, details));
    values.put("software", software(visit, version));
    values.put("unexamined", visit.library().coverage().ofVersion(visit.version()));
    List<VersionSummary> versions = visit.library().versions(version.image());
    values.put("before", before(version, versions));
    values.put("marks", ImageMarks.of(visit, List.of()).ofVersion(version, versions));
    visit.show(version.image() + " " + version.version(), "version.jte", values);
  }

  private static @Nullable InstalledSoftware software(Visit visit, VersionSummary version)
      throws IOException {
    ImageReference image = new ImageReference(version.image(), version.version());
    return BackgroundTasks.await(
        visit,
        InstalledSoftware.class,
        "software " + image,
        1000,
        () -> visit.library().software(image));
  }

  /** The version to compare with: its parent, or else the previous version. */
  private static @Nullable String before(VersionSummary version, List<VersionSummary> versions) {
    if (version.derivedFrom() != null) {
      return version.derivedFrom();
    }
    return versions.reversed().stream()
        .dropWhile(other -> other.version() != version.version())
        .skip(1)
        .findFirst()
        .map(other -> other.image() + "@" + other.version())
        .orElse(null);
  }

  static void packages(Visit visit) throws IOException {
    VersionSummary version = visit.library().show(visit.version()).summary();
    InstalledSoftware software = software(visit, version);
    String filter = visit.value("filter");
    List<InstalledPackage> chosen =
        software == null
            ? List.of()
            : software.packages().stream().filter(each -> matches(each, filter)).toList();
    ImageHeader head = ImageHeader.of(visit, ImageHeader.PACKAGES, version.version());
    Map<String, Object> values = new HashMap<>(Map.of("head", head, "filter", filter));
    values.put("software", software);
    values.put("unexamined", visit.library().coverage().ofVersion(visit.version()));
    values.put("packages", Paginated.of(visit, chosen, PAGE_SIZE));
    visit.show("Packages of " + version.image(), "packages.jte", values);
  }

  private static boolean matches(InstalledPackage each, String filter) {
    String text = each.manager() + " " + each.name() + " " + each.version() + " " + each.source();
    return text.toLowerCase(Locale.ROOT).contains(filter.toLowerCase(Locale.ROOT));
  }
}
