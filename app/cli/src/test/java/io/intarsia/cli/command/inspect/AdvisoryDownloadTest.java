package io.intarsia.cli.command.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.intarsia.cli.DiskScript;
import io.intarsia.cli.Mirror;
import io.intarsia.cli.Run;
import io.intarsia.cli.scan.VersionScanner;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.StandardOutput;
import io.intarsia.command.terminal.Streams;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.maintain.scan.VersionScan;
import io.intarsia.maintain.scan.VersionScan.Vulnerability;
import io.intarsia.packages.filter.FindingFilter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scans with the advisories of a loopback mirror. */
@Tag("slow")
class AdvisoryDownloadTest {
  private static final String DEBIAN = "/osv/Debian/all.zip";
  private static final String NPM = "/osv/npm/all.zip";
  private static final String FILES =
      """
      system() { # DIRECTORY ID SUDO
        put $1/etc/os-release ID=$2 VERSION_ID=12
        put $1/var/lib/dpkg/status 'Package: sudo' "Version: $3" 'Status: install ok installed' 'Maintainer: A <a@debian.org>'
        put $1/usr/lib/own.egg-info 'Name: own' 'Version: 1'
        put $1/var/lib/dpkg/info/sudo.list /usr/lib/own.egg-info
        ext4 $1
      }
      feed() { # FILE ECOSYSTEM NAME FIXED
        put $1.json '{"id":"'$1'","affected":[{"package":{"ecosystem":"'"$2"'","name":"'$3'"},
          "ranges":[{"type":"ECOSYSTEM","events":[{"introduced":"0"}'${4:+,'{"fixed":"'$4'"}'}']}]}]}'
        python3 -m zipfile -c $1.zip $1.json
      }
      put web/srv/package.json '{"name":"ghost","version":"1.0.0"}'
      system old debian 1; system new debian 2; system web debian 1; system rocky rocky 1
      feed debian Debian:12 sudo 2; feed later Debian:12 sudo 3; feed npm npm ghost; feed rocky 'Rocky Linux:12' sudo 2
      : >nothing.zip; put page.zip '<html>'; head -c -30 debian.zip >cut.zip; python3 -m zipfile -c empty.zip
      put bad.json '{'; python3 -m zipfile -c partly.zip debian.json bad.json
      """;

  @TempDir static Path files = Path.of("");
  @TempDir Path cache = Path.of("");

  private final Mirror mirror;
  private final Map<String, String> environment = new HashMap<>();

  AdvisoryDownloadTest() throws IOException {
    mirror = new Mirror();
  }

  @BeforeAll
  static void createStore() throws IOException {
    DiskScript.run(files, FILES);
    Run.good(files, "init");
    for (String name : List.of("old", "new", "web", "rocky")) {
      Run.good(files, "checkin", files.resolve(name + ".fs").toString(), name);
    }
  }

  @BeforeEach
  void publishFeeds() throws IOException {
    environment.put("INTARSIA_STORE", files.resolve(".intarsia").toString());
    environment.put("XDG_CACHE_HOME", cache.toString());
    environment.put("INTARSIA_ADVISORY_MIRROR", mirror.url("/osv"));
    publish(DEBIAN, "debian");
    publish(NPM, "npm");
  }

  @AfterEach
  void stopMirror() {
    mirror.close();
  }

  @Test
  void downloadsOnlyNeededAndChangedFeeds() throws IOException {
    scan("new", 0);
    assertThat(mirror.requests).containsExactly(DEBIAN);
    assertThat(scan("web", 4).text()).contains("ghost", "sudo");
    assertThat(mirror.requests).containsExactly(DEBIAN, revalidation(), NPM);
    publish(DEBIAN, "later");
    scan("new", 4);
  }

  @Test
  void fetchesOnlyTheChangesOfALargeFeed() throws IOException {
    String list = "/osv/Debian/modified_id.csv";
    String changed = "/osv/Debian/A.json";
    String added = "/osv/Debian/C.json";
    Instant now = Instant.now();
    Instant earlier = now.minusSeconds(60);
    byte[] filler = new byte[5 << 20];
    new Random(1).nextBytes(filler);
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(archive)) {
      zip.putNextEntry(new ZipEntry("A.json"));
      zip.write(record("A", earlier, "3", ""));
      zip.putNextEntry(new ZipEntry("B.json"));
      zip.write(record("B", earlier, "1", Base64.getEncoder().encodeToString(filler)));
    }
    mirror.put(DEBIAN, archive.toByteArray());
    scan("new", 4);
    scan("new", 4); // the mirror has no list
    String revalidation = DEBIAN + " bytes=" + (archive.size() - 1) + "-";
    assertThat(mirror.requests).containsExactly(DEBIAN, list, revalidation);

    mirror.requests.clear();
    mirror.put(list, "%s,A\n%s,B\n".formatted(now, earlier).getBytes(UTF_8));
    mirror.put(changed, record("A", now, "2", ""));
    scan("new", 0);
    scan("new", 0);
    mirror.put(list, "%1$s,C\n%1$s,A\n%2$s,B\n".formatted(now, earlier).getBytes(UTF_8));
    mirror.put(added, record("C", now, "3", ""));
    scan("new", 4);
    assertThat(mirror.requests).containsExactly(list, changed, list, list, added);

    mirror.requiresLogin = true;
    scan("new", 1);
    mirror.requiresLogin = false;
    for (String unusable : List.of("%s,A\n", "%1$s,../D\n", "%1$s,D\n%1$s,A\n%1$s,B\n")) {
      mirror.requests.clear();
      mirror.put(list, unusable.formatted(now).getBytes(UTF_8));
      scan("new", 4);
      assertThat(mirror.requests.getLast()).as(unusable).startsWith(DEBIAN);
    }
  }

  private static byte[] record(String id, Instant modified, String fixed, String details) {
    return """
    {"id":"%s","details":"%s","modified":"%s","affected":[{"package":{"ecosystem":"Debian:12","name":"sudo"},
    "ranges":[{"type":"ECOSYSTEM","events":[{"introduced":"0"},{"fixed":"%s"}]}]}]}
    """
        .formatted(id, details, modified, fixed)
        .getBytes(UTF_8);
  }

  @Test
  void keepsItsCopyIfTheMirrorHasNoRanges() {
    scan("old", 4);
    mirror.rangeStatus = 416;
    mirror.limitBytes = 1;
    scan("old", 4);
  }

  @Test
  void resumesAFeedWithASpaceInItsName() throws IOException {
    publish("/osv/Rocky Linux/all.zip", "rocky");
    mirror.limitBytes = 150;
    scan("rocky", 4);
    assertThat(mirror.requests).contains("/osv/Rocky Linux/all.zip bytes=150-");
  }

  @ParameterizedTest
  @CsvSource({"nothing, 1", "page, 1", "cut, 1", "empty, 1", "npm, 1", "partly, 5"})
  void aBadFeedIsNeverClean(String feed, int status) throws IOException {
    scan("new", 0);
    publish(DEBIAN, feed);
    Run run = scan("new", status);
    assertThat(run.text() + run.err()).contains(mirror.url(DEBIAN)).doesNotContain("no known");
    assertThat(cachedFeeds()).isEmpty();
    publish(DEBIAN, "debian");
    scan("new", 0);
  }

  @Test
  void neverFallsBackToAnUnconfirmedCopy() {
    scan("new", 0);
    mirror.requiresLogin = true;
    assertThat(scan("new", 1).err()).contains("HTTP 401", "--advisories");
  }

  @Test
  void givenAdvisoriesAreNotSupplemented() {
    scan("web --ignore-unfixed --advisories " + files.resolve("npm.zip"), 5);
    assertThat(mirror.requests).isEmpty();
  }

  @Test
  void worksWithoutAWritableCache() throws IOException {
    environment.put("XDG_CACHE_HOME", files.resolve("npm.zip").toString());
    environment.put("TMPDIR", cache.toString());
    assertThat(scan("old", 4).err()).contains("cannot cache");
    assertThat(cachedFeeds()).isEmpty();
  }

  @Test
  void concurrentScansShareOneDownload() throws IOException {
    mirror.busy.put(DEBIAN, "1");
    CompletableFuture<Run> other = CompletableFuture.supplyAsync(() -> scan("old", 4));
    assertThat(scan("old", 4).text()).isEqualTo(other.join().text());
    assertThat(mirror.requests).containsExactly(DEBIAN, DEBIAN, revalidation());
  }

  @Test
  void versionsScannedInTurnShareTheFeedsAndTheirFailures() throws IOException {
    publish("/osv/Rocky Linux/all.zip", "empty");
    try (LibraryServices library = (LibraryServices) Libraries.open(files.resolve(".intarsia"));
        VersionScanner scanner = scanner()) {
      FindingFilter all = FindingFilter.except(List.of(), List.of());
      assertThat(scanner.scan(library, new ImageReference("new", 1), all).findings()).isEmpty();
      Files.delete(cachedFeeds().getFirst());
      for (int i = 0; i < 2; i++) {
        assertThatThrownBy(() -> scanner.scan(library, new ImageReference("rocky", 1), all))
            .hasMessageContaining("no advisories for Rocky Linux");
      }
      VersionScan web = scanner.scan(library, new ImageReference("web", 1), all);
      assertThat(web.gaps()).isEmpty();
      assertThat(web.findings())
          .extracting(each -> each.description().split(" ", -1)[2], Vulnerability::isFixable)
          .containsExactly(tuple("sudo", true), tuple("ghost", false));
    }
    assertThat(mirror.requests).containsExactly(DEBIAN, "/osv/Rocky Linux/all.zip", NPM);
  }

  @Test
  void forPatchAMissingFeedIsAProblemOfTheFeedAndNoFailure() throws IOException {
    try (LibraryServices library = (LibraryServices) Libraries.open(files.resolve(".intarsia"));
        VersionScanner scanner = scanner()) {
      FindingFilter all = FindingFilter.except(List.of(), List.of());
      VersionScan scan = scanner.scanDespiteOutage(library, new ImageReference("rocky", 1), all);
      assertThat(scan.feedProblems()).singleElement().asString().contains("404");
      assertThat(scan.counts().isComplete()).isFalse();
    }
  }

  private VersionScanner scanner() {
    StandardOutput out = new StandardOutput(OutputStream.nullOutputStream());
    Streams streams =
        new Streams(InputStream.nullInputStream(), out, System.err, false, false, environment);
    return new VersionScanner(new Intarsia(streams), List.of());
  }

  private void publish(String path, String feed) throws IOException {
    mirror.put(path, Files.readAllBytes(files.resolve(feed + ".zip")));
  }

  private static String revalidation() throws IOException {
    return DEBIAN + " bytes=" + (Files.size(files.resolve("debian.zip")) - 1) + "-";
  }

  private List<Path> cachedFeeds() throws IOException {
    try (Stream<Path> all = Files.walk(cache)) {
      return all.filter(each -> each.endsWith("all.zip")).toList();
    }
  }

  private Run scan(String arguments, int status) {
    Run run = Run.in(environment, false, ("scan --exit-code=4 " + arguments).split(" ", -1));
    assertThat(run.status()).as("%s%s", run.text(), run.err()).isEqualTo(status);
    return run;
  }
}
