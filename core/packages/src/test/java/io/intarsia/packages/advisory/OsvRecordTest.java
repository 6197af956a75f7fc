package io.intarsia.packages.advisory;

import static io.intarsia.packages.advisory.TestFeed.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.packages.InstalledPackage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ratings and CVEs in the fields that each publisher uses, and malformed records. */
class OsvRecordTest {
  private final TestFeed feed;

  OsvRecordTest(@TempDir Path directory) {
    feed = new TestFeed(directory);
  }

  private Advisory read(String id, String fields) throws IOException {
    feed.add(id, fields, entry("Debian:12", "a", "3"));
    return feed.advisories("debian", "12", InstalledPackage.of("dpkg", "a", "2")).getFirst();
  }

  @ParameterizedTest
  @CsvSource({
    "AV:N/AC:L/Au:N/C:C/I:C/A:C, 10, HIGH",
    "CVSS:3.0/AV:N/AC:L/PR:N/UI:R/S:C/C:L/I:L/A:N, 6.1, MEDIUM",
    "CVSS:3.1/AV:N/AC:H/PR:N/UI:N/S:C/C:H/I:H/A:H/E:U, 9, CRITICAL",
    "CVSS:3.1/AV:N/AC:H/PR:N/UI:N/S:U/C:L/I:N/A:N, 3.7, LOW",
    "CVSS:4.0/AV:N/AC:L/AT:N/PR:N/UI:N/VC:N/VI:N/VA:H/SC:N/SI:N/SA:N, 8.7, HIGH",
    "CVSS:3.1/AV:Q, , UNKNOWN",
  })
  void fallsBackToCvss(String vector, @Nullable Double score, Severity severity)
      throws IOException {
    String fields =
        "'database_specific':{'urgency':'not yet assigned'},'severity':[{'score':'"
            + vector
            + "'}]";
    assertThat(read("A", fields).rating())
        .isEqualTo(new Rating(severity, "not yet assigned", score));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'summary':'Moderate: a security update'",
        "'database_specific':{'severity':'MODERATE'}",
        "'severity':[{'type':'Ubuntu','score':'medium'}]",
        "'references':[{'url':'https://access.redhat.com/security/updates/classification/#moderate'}]",
      })
  void prefersThePublishersRating(String field) throws IOException {
    assertThat(
            read("RHSA-1", field + ",'severity':[{'score':'AV:N/AC:L/Au:N/C:C/I:C/A:C'}]")
                .severity())
        .isEqualTo(Severity.MEDIUM);
  }

  @Test
  void ratesANoticeByItsCves() throws IOException {
    feed.add("CVE-1", "'severity':[{'score':'low'}]", entry("Debian:13", "a", "1"));
    feed.add("CVE-2", "'severity':[{'score':'high'}]", entry("Debian:13", "a", "1"));
    assertThat(read("DSA", "'related':['CVE-1','CVE-2']").severity()).isEqualTo(Severity.HIGH);
    assertThat(read("DSA", "'related':['CVE-1','CVE-3']").severity()).isEqualTo(Severity.UNKNOWN);
  }

  @Test
  void takesRelatedCvesOnlyFromNoticesWithoutOthers() throws IOException {
    assertThat(read("A", "'related':['CVE-1','USN-1']").cves()).containsExactly("CVE-1");
    assertThat(read("A", "'related':['CVE-1'],'upstream':['DEBIAN-CVE-2','CVE-2']").cves())
        .containsExactly("CVE-2");
    feed.add("GHSA", "'related':['CVE-1']", entry("PyPI", "My_App", ""));
    assertThat(feed.advisories("debian", "12", InstalledPackage.of("python", "my-app", "1")))
        .map(Advisory::cves)
        .containsExactly(List.of());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"id":"A","affected":{}} | column 22: expected an array at /affected
          {"id":"A","affected":[{"ranges":[{"events":[{"fixed":2}]}]}]} | column 54: expected a string at /affected/0/ranges/0/events/0/fixed
          {"id":"A","affected":[{"ranges":[{"events":[{"fix":"2"}]}]}]} | unknown event "fix"
          {"id":"A","affected":[{"package":{"ecosystem":"npm"}}]} | the package has no "name"
          {"id":"A","affected":[{"package":{"name":"a"}}]} | the package has no "ecosystem"
          {"id":"A","affected":[{"package":{"purl":"pkg:npm/a"}}]} | the package has no "ecosystem"
          {"affected":[{}]} | the record has no "id"
          {"id":"A","affected":[ | expected close marker for Array
          [7] | column 2: unknown format; expected osv.dev or Debian security tracker data
          """)
  void namesThePlaceOfAnError(String record, String error, @TempDir Path directory)
      throws IOException {
    Path file = Files.writeString(directory.resolve("bad.json"), "\n" + record);
    AdvisoryFiles.Unread unread = AdvisoryFiles.read(directory, new Findings()).unread().getFirst();
    assertThat(unread.name()).isEqualTo(file.toString());
    assertThat(unread.reason()).startsWith("line 2, column ").endsWith(error);
  }

  @ParameterizedTest
  @CsvSource({
    "MAL-1, X, CWE-1, true",
    "A, MAL-1, CWE-1, true",
    "A, X, CWE-506, true",
    "A, X, CWE-1, false"
  })
  void recognizesMalware(String id, String alias, String weakness, boolean isMalware)
      throws IOException {
    String fields =
        "'aliases':['%s'],'database_specific':{'cwe_ids':[{},'%s']}".formatted(alias, weakness);
    assertThat(read(id, fields).rating())
        .isEqualTo(
            new Rating(isMalware ? Severity.CRITICAL : Severity.UNKNOWN, null, null, isMalware));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'introduced':'0'},{'limit':'*'} | 1",
        "{'introduced':'0'},{'limit':'1.0.0'},{'limit':'2.0.0'} | 1",
        "{'limit':'1.0.0'},{'introduced':'1.1.0'} | 0",
        "{'fixed':'2.0.0'} | 1",
        "{'fixed':'1.2.5'} | 0"
      })
  void evaluatesLimitsAndOpenRanges(String events, int findings) throws IOException {
    feed.add("A", "", entry("npm", "a", "").replace("{'introduced':'0'}", events));
    assertThat(feed.advisories("debian", "12", InstalledPackage.of("node", "a", "1.2.5")))
        .hasSize(findings);
  }

  @ParameterizedTest
  @CsvSource({"a, 1", "other, 0"})
  void refusesAnInvalidVersionOfAnInstalledPackage(String name, int errors, @TempDir Path directory)
      throws IOException {
    TestFeed invalid = new TestFeed(directory);
    invalid.add("A", "", entry("npm", name, "soon"));
    invalid.zip("npm.zip");
    Findings findings = new Findings();
    findings.ask(TestFeed.system("debian", "12", InstalledPackage.of("node", "a", "1.2.5")));
    assertThat(AdvisoryFiles.read(directory, findings).unread())
        .hasSize(errors)
        .allMatch(each -> each.reason().endsWith("invalid version \"soon\""));
  }

  @Test
  void explainsABrokenLink(@TempDir Path directory) throws IOException {
    Files.createSymbolicLink(directory.resolve("npm.zip"), directory.resolve("gone"));
    assertThat(AdvisoryFiles.read(directory, new Findings()).unread())
        .map(AdvisoryFiles.Unread::reason)
        .containsExactly("no such file, or a broken symbolic link");
  }

  @ParameterizedTest
  @CsvSource({
    "PyPI, python, 2.6.0+cpu, 2.6.0, 1",
    "PyPI, python, 2.6, 2.6.0, 1",
    "PyPI, python, 2.6.1+cpu, 2.6.0, 0",
    "PyPI, python, 2.6.0+fix2, 2.6.0+fix1, 0",
    "Go, go, v1.2.3, 1.2.3, 1",
  })
  void recognizesANamedVersionInAnySpelling(
      String ecosystem, String manager, String installed, String named, int findings)
      throws IOException {
    String name = "{'package':{'ecosystem':'" + ecosystem + "','name':'a'},";
    feed.add("A", "", name + "'versions':['" + named + "']}");
    feed.add("B", "", name + "'ranges':[{'events':[{'last_affected':'" + named + "'}]}]}");
    assertThat(feed.advisories("debian", "12", InstalledPackage.of(manager, "a", installed)))
        .hasSize(2 * findings);
  }

  @ParameterizedTest
  @ValueSource(strings = {"${revision}", "2.${minor}", "UNKNOWN"})
  void doesNotTakeAPlaceholderForAVersion(String version) throws IOException {
    feed.add("A", "", entry("Maven", "g:a", "3").replace("'0'", "'2.1'"));
    assertThat(
            feed.scan(TestFeed.system("debian", "12", InstalledPackage.of("java", "g:a", version)))
                .gaps())
        .contains("1 package from java (no version is recorded)");
  }

  @ParameterizedTest
  @CsvSource({
    "2024-05-01T00:00:00Z, 0",
    "0001-01-01T00:00:00Z, 1",
    "9999-12-31T23:59:59Z, 1",
    "'', 1"
  })
  void withdrawsARecordOnlyForATimeThatHasCome(String time, int findings) throws IOException {
    feed.add("A", "'withdrawn':'" + time + "'", entry("npm", "a", ""));
    assertThat(feed.advisories("debian", "12", InstalledPackage.of("node", "a", "1.2.5")))
        .hasSize(findings);
  }

  @Test
  void detectsDamageThatLeavesValidJson(@TempDir Path directory) throws IOException {
    byte[] record =
        ("{'id':'A','affected':[" + entry("npm", "a", "1.2.6") + "]}")
            .replace('\'', '"')
            .getBytes(StandardCharsets.UTF_8);
    Path gzip = directory.resolve("a.json.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(gzip))) {
      out.write(record);
    }
    Files.write(gzip, Arrays.copyOf(Files.readAllBytes(gzip), (int) Files.size(gzip) - 6));
    Path zip = directory.resolve("b.zip");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
      out.setLevel(Deflater.NO_COMPRESSION);
      out.putNextEntry(new ZipEntry("A.json"));
      out.write(record);
    }
    String bytes = Files.readString(zip, StandardCharsets.ISO_8859_1);
    Files.writeString(zip, bytes.replace("1.2.6", "1.2.4"), StandardCharsets.ISO_8859_1);
    assertThat(AdvisoryFiles.read(directory, new Findings()).unread())
        .map(AdvisoryFiles.Unread::reason)
        .containsExactly(
            "the file is truncated; download it again",
            "wrong checksum; download the archive again");
  }
}
