package io.intarsia.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.cli.DiskScript;
import io.intarsia.cli.Mirror;
import io.intarsia.cli.PageVisitor;
import io.intarsia.cli.Run;
import io.intarsia.cli.Transcript;
import io.intarsia.command.AdvisoryMirror;
import io.intarsia.command.notify.Alert;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.scan.ScanFindings;
import io.intarsia.library.scan.ScanOutcome;
import io.intarsia.server.alert.HealthCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the scan guide's transcripts, and follows findings through a family of images. */
@Tag("slow")
class AdvisoryScanTest {
  private static final String ADVISORY =
      """
      advisory() { # ID ECOSYSTEM NAME FIXED SEVERITY CVE
        put osv/$1.json '{"id":"'$1'","modified":"'$(date -u +%FT%TZ)'","aliases":['${6:+'"'$6'"'}'],
          "database_specific":{"severity":"'$5'"},"affected":[{"package":{"ecosystem":"'$2'","name":"'$3'"},
          "ranges":[{"type":"ECOSYSTEM","events":[{"introduced":"0"}'${4:+,'{"fixed":"'$4'"}'}']}]}]}'
      }
      """;

  private static final String FILES =
      """
      deb() { # DIRECTORY NAME SOURCE VERSION
        put $1/var/lib/dpkg/info/$2.list /.
        printf '%s\\n' "Package: $2" "Source: $3" "Version: $4" 'Status: install ok installed' '' >>$1/var/lib/dpkg/status
      }
      debian() { # DIRECTORY RELEASE OPENSSH
        put $1/etc/os-release ID=debian VERSION_ID=$2; deb $1 zlib1g zlib 1:1.2.13.dfsg-1
        for part in client server; do deb $1 openssh-$part openssh 1:9.2p1-$3; done; ext4 $1
      }
      for app in admin shop; do
        put web/srv/$app/node_modules/minimist/package.json '{"name":"minimist","version":"1.2.5"}'
      done
      put web/srv/shop/upload.php webshell; put clam.ndb Sample.Webshell:0:*:7765627368656c6c
      put clam '#!/bin/sh' "exec clamscan -d $PWD/clam.ndb "'"$@"'; chmod +x clam
      debian old 12 2; debian web 12 2; debian new 12 2+deb12u3; debian partly 12 2+deb12u1
      put classes/a/B.class; mkdir -p 'jars/opt/jdk 17'; (cd classes; python3 -m zipfile -c '../jars/opt/jdk 17/x.jar' a)
      debian jars 12 2
      put mint/etc/os-release ID=linuxmint VERSION_ID=22; deb mint zlib1g zlib 1; ext4 mint
      debian older 12 1; debian uncovered 99 2; mkdir empty; ext4 empty
      for n in 8 9; do
        deb kernels linux-image-6.1.0-$n-amd64 linux 6.1.$n-1
        put kernels/boot/vmlinuz-6.1.0-$n-amd64; put kernels/lib/modules/6.1.0-$n-amd64/modules.dep
      done
      put kernels/boot/grub/grub.cfg 'menuentry Linux {' 'linux /boot/vmlinuz-6.1.0-9-amd64 root=LABEL=root' '}'
      debian kernels 12 2; e2label kernels.fs root
      advisory DSA-1 Debian:12 linux 7; mv osv kernel-feed
      advisory DSA-5724-1 Debian:12 openssh 1:9.2p1-2+deb12u3 HIGH CVE-2024-6387
      advisory DEBIAN-CVE-2023-45853 Debian:12 zlib
      advisory GHSA-xvch-5gv4-984h npm minimist 1.2.6 CRITICAL CVE-2021-44906
      python3 -m zipfile -c Debian.zip osv/D*; python3 -m zipfile -c npm.zip osv/GHSA*
      debian ended 10 2; mv osv current; cp -r current osv; advisory DSA-0 Debian:10 gone 1
      sed -i 's/"modified":"..../"modified":"2020/' osv/DSA-0.json osv/GHSA*
      sed -i 's/"modified":\\("[^"]*"\\)/&,"published":\\1/' osv/*; mv osv aged; mv current osv
      """;

  @TempDir static Path files = Path.of("");
  @TempDir Path home = Path.of("");

  @BeforeAll
  static void createFiles() throws IOException {
    DiskScript.run(files, ADVISORY + FILES);
  }

  @Test
  void transcriptsShowWhatTheCommandsPrint() throws Exception {
    checkIn("old debian", "web web debian@1", "new debian");
    String guide = Files.readString(Path.of("../../docs/guides/scan.md"));
    String vex = guide.split("```json", 2)[1].split("```", 2)[0];
    try (Mirror mirror = new Mirror()) {
      for (String feed : List.of("Debian", "npm")) {
        mirror.put("/" + feed + "/all.zip", Files.readAllBytes(files.resolve(feed + ".zip")));
      }
      Path config =
          Files.createDirectories(home.resolve(".config/intarsia")).resolve("config.toml");
      Files.writeString(config, "advisory-mirror = '" + mirror.url("/") + "'");
      assertThat(AdvisoryMirror.of(Map.of("HOME", home.toString()))).hasToString(mirror.url("/"));
      new Transcript("docs/guides/scan.md", home)
          .path(".trivyignore", home.resolve("ignore"))
          .path("web.vex.json", Files.writeString(home.resolve("vex"), vex))
          .path("clamscan", files.resolve("clam"))
          .path("debian.cdx.json", home.resolve("sbom"))
          .mask("newest \\S+", "newest DATE")
          .checkRest();
    }

    try (Library library = Libraries.open(home.resolve(".intarsia"))) {
      ScanFindings web =
          LocalServices.of(library).findings().list().stream()
              .filter(found -> found.image().equals("web") && found.scanner().isEmpty())
              .findAny()
              .orElseThrow();
      assertThat(web.count()).isEqualTo(4);
      assertThat(web.examples())
          .containsExactly(
              "CVE-2021-44906 in minimist (critical severity, fixed in 1.2.6)",
              "CVE-2024-6387 in openssh (high severity, fixed in 1:9.2p1-2+deb12u3)",
              "CVE-2023-45853 in zlib (unknown severity, no fix)");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "old mid base@1; old app mid@1; old app app@1; new base, base@1, base@2",
    "old mid base@1; old app mid@1; new mid, mid@1, mid@2",
    "new mid base@1; old app mid@1; new base, '', ''",
    "partly app base@1; new base, base@1, base@2",
    "older app base@1; new base, '', ''",
    "old app base@1; partly base, base@1, ''",
    "old app base@1; uncovered base, base@1, ''",
    "old app base@1; empty base, base@1, ''"
  })
  void namesTheBaseAndTheRebaseThatFixesAFinding(String history, String base, String fixedIn) {
    checkIn(("old base; " + history).split("; ", -1));
    JsonNode openssh = Run.json(home, "scan", "app", advisories()).get(0);
    assertThat(openssh.at("/inherited/0/base").asString("")).isEqualTo(base);
    assertThat(openssh.at("/inherited/0/fixedIn").asString("")).isEqualTo(fixedIn);
  }

  @Test
  void ranksBasesByWhatTheyFixInDefaultVersions() {
    checkIn(
        "old a",
        "old a1 a@1",
        "old a1 a1@1",
        "old a1 a1@2",
        "new a",
        "old b",
        "old b1 b@1",
        "old b2 b@1");
    assertThat(
            Run.good(home, "scan", "--all", advisories())
                .text()
                .replaceAll(" +", " ")
                .lines()
                .skip(1))
        .startsWith(
            "b@1 2 6 0 4 update b, then rebase", "a@1 1 3 2 0 intarsia rebase --derived-from a");
  }

  @Test
  void warnsOfUnratedFindingsEvenWhenQuiet() {
    checkIn("old debian");
    Run run =
        Run.good(
            home,
            "-q",
            "--json",
            "scan",
            "debian",
            advisories(),
            "--severity=medium",
            "--exit-code=4");
    assertThat(run.text()).isEqualToIgnoringWhitespace("[]");
    assertThat(run.err()).contains("1 finding of unknown severity");
  }

  @Test
  void aStaleFeedMakesOnlyTheScansThatNeedItIncomplete() throws IOException {
    checkIn("web web", "old debian");
    DiskScript.run(
        home,
        "cp -r %s osv; sed -i 's/\"modified\":\"..../\"modified\":\"2020/' osv/GHSA*"
            .formatted(files.resolve("osv")));
    String stale = "--advisories=" + home.resolve("osv");
    Run.good(home, "scan", "debian", stale);
    Run run = Run.at(home, "scan", "web", stale);
    assertThat(run.status()).isEqualTo(5);
    assertThat(run.text()).contains("not checked: web@1: the npm feed is stale");
  }

  @ParameterizedTest
  @CsvSource({
    "mint, no-feed, linuxmint:22, --ignorefile=",
    "ended, end-of-life, debian:10, --ignorefile=",
    "uncovered, unchecked-packages, Debian, --allow-incomplete=",
    "web, feed, npm, --allow-incomplete="
  })
  void aGapFailsTheScanAndRaisesAnAlertUntilItIsAccepted(
      String disk, String kind, String name, String option) throws Exception {
    checkIn(disk + " vm");
    String feeds = "--advisories=" + files.resolve("aged");
    boolean isLine = option.equals("--ignorefile=");
    String acceptance = isLine ? "the line " + name + " in --ignorefile" : option + name;
    Path lines = Files.writeString(home.resolve("ignore"), name + " exp:2099-01-01");
    Path expired = Files.writeString(home.resolve("expired"), name + " exp:2020-01-01");
    try (Library library = Libraries.open(home.resolve(".intarsia"));
        PageVisitor server = new PageVisitor(library, Principal.ofProcess())) {
      for (Object store : List.of(home.resolve(".intarsia"), server.url())) {
        Run run =
            Run.at(
                home, "--store=" + store, "--json", "scan", "vm", feeds, "--ignorefile=" + expired);
        assertThat(run.status()).as(run.err()).isEqualTo(5);
        assertThat(run.err()).contains("to accept that, use " + acceptance);
        JsonNode gap = JsonMapper.shared().readTree(run.text()).findValue("gaps").get(0);
        assertThat(gap.get("kind").asString()).isEqualTo(kind);
        assertThat(scanAlerts(library)).contains("was not checked completely", acceptance);
        assertThat(Run.good(home, "show", "vm").text()).contains("incomplete");

        Run.good(home, "--store=" + store, "scan", "vm", feeds, option + (isLine ? lines : name));
        assertThat(scanAlerts(library)).doesNotContain("was not checked");
      }
    }
  }

  private static String scanAlerts(Library library) throws IOException {
    return HealthCheck.of(LocalServices.of(library), null, Instant.now()).alerts().stream()
        .filter(alert -> alert.kind() == Alert.Kind.SCAN)
        .toList()
        .toString();
  }

  @Test
  void anAcceptedFindingCountsAsNewOnceItIsMoreUrgent() throws IOException {
    checkIn("new debian");
    try (Library library = Libraries.open(home.resolve(".intarsia"))) {
      var stored = LocalServices.of(library).findings();
      List<Boolean> stayed = new ArrayList<>();
      for (String change : List.of("'' MEDIUM", "'' LOW", "'' HIGH", "1:2 HIGH", "1:3 HIGH")) {
        DiskScript.run(home, ADVISORY + "advisory CVE-2030-1 Debian:12 zlib " + change);
        Run.good(home, "scan", "debian", "--advisories=" + home.resolve("osv"));
        stayed.add(stored.list().getFirst().isAccepted());
        stored.accept("debian", stored.list().getFirst().key(), true);
      }
      assertThat(stayed).containsExactly(false, true, false, false, true);
    }
  }

  @Test
  void aMirrorOverPlainHttpNeedsAnExplicitChoice() throws IOException {
    Map<String, String> environment = new HashMap<>(Map.of("HOME", home.toString()));
    environment.put("INTARSIA_ADVISORY_MIRROR", "http://anna:hunter2@mirror.test/osv");
    assertThatThrownBy(() -> AdvisoryMirror.of(environment))
        .hasMessageContainingAll("could forge http://mirror.test/osv", "INTARSIA_INSECURE=1")
        .hasMessageNotContaining("hunter2");
    environment.put("INTARSIA_INSECURE", "1");
    assertThat(AdvisoryMirror.of(environment)).hasToString("http://mirror.test/osv");
  }

  @Test
  void aGateFailsIfThereIsNothingToScan() {
    Run.good(home, "init");
    Run.good(home, "scan", "--all", advisories());
    Run run = Run.at(home, "scan", "--all", advisories(), "--exit-code=4");
    assertThat(run.status()).isEqualTo(1);
    assertThat(run.err()).contains("no images to scan");
  }

  @Test
  void refusesAnExitStatusThatWouldWrapToZero() {
    Run run = Run.at(home, "scan", "vm", advisories(), "--exit-code=256");
    assertThat(run.status()).isEqualTo(2);
    assertThat(run.err()).contains("from 0 to 255");
  }

  @Test
  void marksOnlyTheKernelThatDoesNotBoot() {
    checkIn("kernels vm");
    assertThat(Run.good(home, "scan", "vm", "--advisories=" + files.resolve("kernel-feed")).text())
        .containsOnlyOnce("does not boot")
        .contains("6.1.0-8-amd64\n  this kernel does not boot by default");
  }

  @Test
  void namesUncheckedPackagesWhateverTheFilters() {
    checkIn("web web");
    Run run =
        Run.at(
            home,
            "scan",
            "web",
            "--advisories=" + files.resolve("kernel-feed"),
            "--ignore-unfixed",
            "--exit-code=4");
    assertThat(run.status()).isEqualTo(5);
    assertThat(run.text())
        .contains("minimist 1.2.5 in /srv/admin/", "minimist 1.2.5 in /srv/shop/");
  }

  @ParameterizedTest
  @CsvSource({
    "jars, /opt/jdk 17/x.jar exp:2099-01-01 # ours, 0",
    "jars, /opt/*/x.jar, 0",
    "jars, /opt/*, 5",
    "jars, /opt/*/x.jar exp:2020-01-01, 5",
    "web, /srv/*/node_modules/minimist/package.json, 5"
  })
  void anIgnoreFileAcceptsUnidentifiedFilesButNoMissingFeed(String disk, String line, int status)
      throws IOException {
    checkIn(disk + " vm");
    Path ignored = Files.writeString(home.resolve("ignore"), line);
    Run run =
        Run.at(
            home,
            "scan",
            "vm",
            "--advisories=" + files.resolve("kernel-feed"),
            "--ignorefile=" + ignored);
    assertThat(run.status()).isEqualTo(status);
    assertThat(run.text()).contains("not checked");
  }

  @Test
  void findingsAcceptedInAnEarlierReleaseStayAccepted() throws IOException {
    checkIn("new debian");
    try (Library library = Libraries.open(home.resolve(".intarsia"))) {
      List<String> released = List.of("DEBIAN-CVE-2023-45853 in zlib1g");
      library.reportScan(
          "", List.of(ScanOutcome.of(new ImageReference("debian", 1), true, released)));
      var stored = LocalServices.of(library).findings();
      stored.accept("debian", stored.list().getFirst().key(), true);
      Run.good(home, "scan", "debian", advisories());
      assertThat(stored.list())
          .singleElement()
          .matches(found -> found.isAccepted() && !found.examples().equals(released));
    }
  }

  @Test
  void aContentScanPrintsTheGuestsPath() {
    checkIn("old debian");
    assertThat(Run.good(home, "scan", "debian", "--with", "grep -l VERSION_ID").text())
        .startsWith("debian@1:/etc/os-release: ");
  }

  private static String advisories() {
    return "--advisories=" + files.resolve("osv");
  }

  /** Creates a store with versions given as {@code DISK IMAGE [PARENT]}. */
  private void checkIn(String... versions) {
    Run.good(home, "init");
    for (String version : versions) {
      String[] words = ("checkin " + version).split(" ", -1);
      words[1] = files.resolve(words[1] + ".fs").toString();
      if (words.length > 3) {
        words[3] = "--derived-from=" + words[3];
      }
      Run.good(home, words);
    }
  }
}
