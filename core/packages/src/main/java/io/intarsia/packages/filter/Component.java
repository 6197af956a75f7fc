package io.intarsia.packages.filter;

import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.sbom.PackageUrl;
import java.util.Objects;

/** One copy of a package, in the {@code software} of an image's version. */
public record Component(
    String image, int version, InstalledSoftware software, InstalledPackage installed) {
  public String purl() {
    return purl(installed);
  }

  private String purl(InstalledPackage each) {
    return PackageUrl.of(each, software.systemOf(each));
  }

  /** Whether a URL names this package, or the source package that it was built from. */
  boolean is(Purl pattern) {
    if (pattern.matches(purl())) {
      return true;
    }
    InstalledPackage source =
        InstalledPackage.of(
            installed.manager(),
            Objects.requireNonNullElse(installed.source(), installed.name()),
            Objects.requireNonNullElse(installed.sourceVersion(), installed.version()));
    return pattern.matchesSource(PackageUrl.of(source, software.systemOf(installed)));
  }

  /** Whether a URL names the image, or an archive that contains this package. */
  boolean isPartOf(Purl pattern) {
    String location = installed.fullLocation();
    return pattern.matchesImage(image, version)
        || (location.contains("!/")
            && software.packages().stream()
                .filter(each -> location.startsWith(each.fullLocation() + "!/"))
                .anyMatch(each -> pattern.matches(purl(each))));
  }
}
