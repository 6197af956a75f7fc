package io.intarsia.packages.advisory;

import static io.intarsia.packages.advisory.TestFeed.entry;
import static io.intarsia.packages.advisory.TestFeed.system;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.packages.ArchiveDetails;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Registers packages after the advisories have been read. */
class LaterPackagesTest {
  @TempDir Path directory = Path.of("");

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eachVersionGetsTheResultOfItsOwnScan(boolean isZipped) throws IOException {
    TestFeed feed = new TestFeed(directory);
    feed.add("A", "", entry("Debian:12", "sudo", "3"));
    feed.add("B", "", "{'package':{'ecosystem':'Debian:12','name':'nginx'},'versions':['1']}");
    feed.add("C", "", entry("PyPI", "Py_YAML", "6"));
    feed.add("D", "", entry("npm", "*", ""));
    feed.add("E", "", entry("Maven", "org.shop:shop-core", "2"));
    feed.add("F", "", entry("Go", "example.org/tool", "2.0.0"));
    if (isZipped) {
      feed.zip("all.zip");
    }
    InstalledSoftware clean = debian(InstalledPackage.of("dpkg", "sudo", "3"));
    Findings.Result nothing = feed.scan(clean);
    Findings findings = new Findings();
    try (AdvisoryFiles files = new AdvisoryFiles(findings)) {
      findings.ask(clean);
      files.add(directory);
      for (InstalledPackage each :
          List.of(
              InstalledPackage.of("dpkg", "sudo", "1"),
              InstalledPackage.of("dpkg", "sudo", "2"),
              InstalledPackage.of("dpkg", "sudo", "1"),
              InstalledPackage.of("dpkg", "nginx", "1"),
              InstalledPackage.of("python", "py.yaml", "5"),
              InstalledPackage.of("node", "ms", "1.0.0"),
              InstalledPackage.of("java", "shop-core", "1")
                  .withArchive(
                      new ArchiveDetails("", List.of("shop-core"), List.of("org.shop"), true)),
              InstalledPackage.of("go", "example.org/tool", ""),
              InstalledPackage.of("go", "example.org/tool", ""))) {
        InstalledSoftware later = debian(each);
        findings.ask(later);
        assertThat(files.catchUp()).isEmpty();
        assertThat(findings.of(later)).isEqualTo(feed.scan(later)).isNotEqualTo(nothing);
      }
      assertThat(findings.feeds()).isEqualTo(feed.read(clean).feeds());
    }
  }

  @Test
  void rereadsOnlyTheDocumentsOfNewPackages() throws IOException {
    TestFeed feed = new TestFeed(directory);
    feed.add("A", "", entry("Debian:12", "bash", "3"));
    feed.add("B", "", entry("Debian:12", "nginx", "3"));
    feed.read();
    Findings findings = new Findings();
    try (AdvisoryFiles files = new AdvisoryFiles(findings)) {
      findings.ask(debian(InstalledPackage.of("dpkg", "sudo", "1")));
      assertThat(files.catchUp()).isEmpty();
      files.add(directory);
      Files.delete(directory.resolve("A.json"));
      Files.delete(directory.resolve("B.json"));
      findings.ask(debian(InstalledPackage.of("dpkg", "nginx", "1")));
      assertThat(files.catchUp()).singleElement().matches(each -> each.name().endsWith("B.json"));
    }
  }

  private static InstalledSoftware debian(InstalledPackage added) {
    return system("debian", "12", InstalledPackage.of("dpkg", "bash", "1"), added);
  }
}
