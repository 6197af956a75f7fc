package io.intarsia.packages.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.packages.ArchiveDetails;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.OperatingSystem;
import io.intarsia.packages.advisory.Advisory;
import io.intarsia.packages.advisory.Rating;
import io.intarsia.packages.advisory.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The expected results follow the OpenVEX specification and Trivy's manual. */
class FindingFilterTest {
  private static final InstalledPackage ZLIB =
      new InstalledPackage(
          "dpkg",
          "zlib1g",
          "1:1.2+dfsg-1",
          "amd64",
          "zlib",
          null,
          null,
          null,
          "/status",
          null,
          null,
          null);
  private static final Advisory ONE_CVE = advisory("GHSA-1", "CVE-2030-0001");
  private static final Advisory TWO_CVES = advisory("DSA-1", "CVE-2030-0001", "CVE-2030-0002");
  private static final String IMAGE = "{'@id':'pkg:generic/web'}";

  @TempDir Path home = Path.of("");
  private String mark = "";

  @ParameterizedTest
  @CsvSource({
    "pkg:deb/debian/zlib1g, , true",
    "pkg:deb/debian/zlib1g@1%3A1.2%2Bdfsg-1, , true",
    "pkg:deb/debian/zlib1g@1.2+dfsg-1?arch=amd64&distro=debian-12.5&epoch=1, , true",
    "pkg:deb/debian/zlib1g@2:1.2+dfsg-1, , false",
    "pkg:deb/debian/zlib1g@1:1.2, , false",
    "pkg:deb/debian/zlib1g?arch=arm64, , false",
    "pkg:deb/debian/zlib1g?distro=debian-11, , false",
    "pkg:deb/debian/zlib1g?classifier=x86, , false",
    "pkg:deb/ubuntu/zlib1g, , false",
    "pkg:deb/debian/zlib, , false",
    "pkg:deb/debian/zlib?arch=source, , true",
    "pkg:npm/@scope/name@1.0, , false",
    "web@2, , true",
    "pkg:generic/web@1, , false",
    "pkg:oci/web, pkg:deb/debian/zlib1g, true",
    "pkg:generic/web, pkg:deb/debian/bash, false",
    "pkg:generic/web, https://example.org/component, false",
    "pkg:generic/shop, pkg:deb/debian/zlib1g, false"
  })
  void matchesProductsAndSubcomponents(String product, @Nullable String part, boolean matches)
      throws IOException {
    String parts = part == null ? "" : "{'identifiers':{'purl':'" + part + "'}}";
    FindingFilter filter =
        filter(
            "",
            statement("fixed", "{'@id':'" + product + "','subcomponents':[" + parts + "]}", ""));
    assertThat(apply(filter, ONE_CVE) == Suppression.VEX).isEqualTo(matches);
    assertThat(filter.warnings().isEmpty()).isEqualTo(matches);
  }

  @ParameterizedTest
  @CsvSource({"shop, true", "neighbor, false", "other, false"})
  void anArchiveCoversOnlyTheArchivesInsideIt(String product, boolean covers) throws IOException {
    InstalledPackage library = archive("library", "/shop.war", "lib/library.jar");
    List<InstalledPackage> all =
        List.of(
            library,
            archive("shop", "/shop.war", ""),
            archive("neighbor", "/shop.war", "lib/neighbor.jar"),
            archive("other", "/other.war", ""));
    Component component =
        new Component(
            "web", 2, new InstalledSoftware(null, all, List.of(), List.of(), List.of()), library);
    FindingFilter filter =
        filter("", statement("fixed", "'pkg:maven/org.example/" + product + "'", ""));
    assertThat(filter.suppression(component, ONE_CVE) == Suppression.VEX).isEqualTo(covers);
  }

  private static InstalledPackage archive(String artifact, String file, String entry) {
    return InstalledPackage.of("java", "org.example:" + artifact, "1")
        .withPath(file)
        .withArchive(new ArchiveDetails(entry, List.of(), List.of(), false));
  }

  @Test
  void theLatestStatementApplies() throws IOException {
    String fixed = statement("fixed", IMAGE, "");
    String affected = statement("affected", IMAGE, "");
    String later =
        statement("under_investigation", IMAGE, ",'timestamp':'2029-12-31T23:00:00-06:00'");
    assertThat(apply(filter("", affected, fixed), ONE_CVE)).isEqualTo(Suppression.VEX);
    assertThat(apply(filter("", fixed, affected), ONE_CVE)).isNull();
    assertThat(apply(filter("", later, fixed), ONE_CVE)).isNull();
    assertThat(apply(filter("", later.replace("web", "shop"), fixed), ONE_CVE)).isNotNull();
  }

  @Test
  void neitherAFutureDateNorAnEditOverridesARevocation() throws IOException {
    String affected = statement("affected", IMAGE, "");
    FindingFilter postdated =
        filter("", affected, statement("fixed", IMAGE, ",'timestamp':'2062-01-01T00:00:00Z'"));
    assertThat(apply(postdated, ONE_CVE)).isNull();
    assertThat(postdated.warnings()).singleElement().asString().contains("in the future");
    String edited = ",'last_updated':'2030-02-01T00:00:00Z'";
    assertThat(
            apply(
                filter("", statement("affected", IMAGE, edited), statement("fixed", IMAGE, edited)),
                ONE_CVE))
        .isNull();
  }

  @Test
  void aPackageUrlOverridesTheId() throws IOException {
    String product = "{'@id':'web','identifiers':{'purl':'pkg:generic/web@7'}}";
    assertThat(apply(filter("", statement("fixed", product, "")), ONE_CVE)).isNull();
  }

  @ParameterizedTest
  @CsvSource({"MAL-1, IGNORE_FILE", "MAL-2,"})
  void suppressesMalwareOnlyByName(String line, @Nullable Suppression expected) throws IOException {
    FindingFilter files = filter(line);
    FindingFilter filter =
        new FindingFilter(Set.of(Severity.LOW), true, files.ignored(), files.vex());
    Rating rating = new Rating(Severity.CRITICAL, null, null, true);
    assertThat(apply(filter, new Advisory("MAL-1", List.of(), rating, null, null, null)))
        .isEqualTo(expected);
  }

  @Test
  void anAdvisoryStaysUntilEachOfItsCvesIsSuppressed() throws IOException {
    String first = statement("fixed", IMAGE, "");
    assertThat(apply(filter("CVE-2030-0001"), TWO_CVES)).isNull();
    assertThat(apply(filter("", first), TWO_CVES)).isNull();
    assertThat(apply(filter("CVE-2030-0002", first), TWO_CVES)).isNotNull();
    assertThat(apply(filter("DSA-1"), TWO_CVES)).isNotNull();
  }

  @ParameterizedTest
  @CsvSource({
    "exp:2030-06-02, true",
    "exp:2030-06-01, false",
    "# until exp:2030-01-01, false",
    "# why, true"
  })
  void anEntryExpiresAtTheStartOfItsDay(String rest, boolean isIgnored) throws IOException {
    FindingFilter filter = filter("cve-2030-0001 " + rest);
    assertThat(apply(filter, ONE_CVE) == Suppression.IGNORE_FILE).isEqualTo(isIgnored);
    assertThat(filter.warnings().isEmpty()).isEqualTo(isIgnored);
  }

  @Test
  void readsFilesSavedOnWindows() throws IOException {
    mark = "\uFEFF";
    assertThat(
            apply(
                filter("CVE-2030-0002\r\n\r\n# end\r\n", statement("fixed", IMAGE, "")), TWO_CVES))
        .isNotNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CVE-1 exp:2030-02-30",
        "CVE-1 expires:2030-01-01",
        "CVE-1:exp:2030-01-01",
        "CVE-1,CVE-2",
        "vulnerabilities:"
      })
  void namesTheLineOfAnInvalidEntry(String line) {
    assertThatThrownBy(() -> filter("# comment\n" + line))
        .hasMessageStartingWith(home.resolve("ignore") + ", line 2: ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "fixed | resolved | at /statements/0/status: invalid status",
        "fixed | not_affected | at /statements/0/status: not_affected requires",
        "products | product | at /statements/0/products: 'products' is missing",
        "generic/web | web | at /statements/0/products/0/@id: invalid package URL",
        "web' | web','subcomponents':'zlib' | at /statements/0/products/0/subcomponents: expected an array",
        "fixed' | fixed','timestamp':'today' | at /statements/0/timestamp: invalid timestamp",
        "web' | web','subComponents':[] | at /statements/0/products/0: unknown key 'subComponents'",
        "fixed' | fixed',, | line 2, column "
      })
  void namesThePlaceOfAnInvalidStatement(String valid, String invalid, String reason) {
    assertThatThrownBy(() -> filter("", statement("fixed", IMAGE, "").replace(valid, invalid)))
        .hasMessageStartingWith(home.resolve("vex") + ", " + reason);
  }

  private static String statement(String status, String product, String more) {
    return "{'vulnerability':{'name':'CVE-2030-0001','aliases':['DSA-1']},'products':[%s],'status':'%s'%s}"
        .formatted(product, status, more);
  }

  private FindingFilter filter(String ignored, String... statements) throws IOException {
    String document =
        "{'@context':'https://openvex.dev/ns/v0.2.0','timestamp':'2030-01-01T00:00:00Z','statements':[\n"
            + String.join(",", statements)
            + "]}";
    Path ignore = Files.writeString(home.resolve("ignore"), mark + ignored);
    Path vex = Files.writeString(home.resolve("vex"), mark + document.replace('\'', '"'));
    return new FindingFilter(
        Set.of(),
        false,
        new IgnoreFile(FilterDocument.ignoreFiles(List.of(ignore)), LocalDate.of(2030, 6, 1)),
        new VexStatements(FilterDocument.vexFiles(List.of(vex)), LocalDate.of(2030, 6, 1)));
  }

  private static @Nullable Suppression apply(FindingFilter filter, Advisory advisory) {
    InstalledSoftware software =
        new InstalledSoftware(
            new OperatingSystem("debian", "Debian", "12", null, List.of(), null, null),
            List.of(ZLIB),
            List.of(),
            List.of(),
            List.of());
    return filter.suppression(new Component("web", 2, software, ZLIB), advisory);
  }

  private static Advisory advisory(String id, String... aliases) {
    return new Advisory(
        id, List.of(aliases), new Rating(Severity.HIGH, null, null), null, null, null);
  }
}
