package io.intarsia.library.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.packages.InstalledPackage;
import java.util.List;
import org.junit.jupiter.api.Test;

class PackageComparisonTest {
  private static InstalledPackage dpkg(String name, String version, String architecture) {
    return new InstalledPackage(
        "dpkg", name, version, architecture, null, null, null, null, "", null, null, null);
  }

  @Test
  void reportsAddedRemovedUpgradedAndDowngradedPackages() {
    PackageComparison found =
        PackageComparison.of(
            List.of(
                dpkg("gone", "1", "all"),
                dpkg("same", "1.0-1", "amd64"),
                dpkg("up", "1.9-1", "amd64"),
                dpkg("down", "1:1.0", "amd64")),
            List.of(
                dpkg("new", "2", "all"),
                dpkg("same", "0:1.0-1", "amd64"),
                dpkg("up", "1.10-1", "amd64"),
                dpkg("down", "2.0", "amd64")));
    assertThat(found.added()).extracting(InstalledPackage::name).containsExactly("new");
    assertThat(found.removed()).extracting(InstalledPackage::name).containsExactly("gone");
    assertThat(found.upgraded()).extracting(each -> each.to().version()).containsExactly("1.10-1");
    assertThat(found.downgraded()).extracting(each -> each.to().version()).containsExactly("2.0");
  }

  /** A library installed for two architectures, and a package that became architecture-specific. */
  @Test
  void pairsSameNamedPackagesByArchitectureFirst() {
    PackageComparison found =
        PackageComparison.of(
            List.of(dpkg("libc6", "2", "i386"), dpkg("data", "1", "all")),
            List.of(
                dpkg("libc6", "3", "amd64"),
                dpkg("libc6", "3", "i386"),
                dpkg("data", "2", "amd64")));
    assertThat(found.added()).extracting(InstalledPackage::architecture).containsExactly("amd64");
    assertThat(found.removed()).isEmpty();
    assertThat(found.upgraded())
        .extracting(each -> each.from().architecture() + " " + each.to().architecture())
        .containsExactly("all amd64", "i386 i386");
  }

  @Test
  void comparesCoexistingVersionsOfALibraryIndividually() {
    InstalledPackage old = InstalledPackage.of("node", "ms", "2.0.0");
    InstalledPackage both = InstalledPackage.of("node", "ms", "2.1.3");
    PackageComparison found = PackageComparison.of(List.of(old, both, both), List.of(both));
    assertThat(found.removed()).containsExactly(old);
    assertThat(found.added()).isEmpty();
    assertThat(found.upgraded()).isEmpty();
  }
}
