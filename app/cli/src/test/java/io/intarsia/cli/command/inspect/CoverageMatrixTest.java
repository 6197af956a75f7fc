package io.intarsia.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.catalog.Version;
import io.intarsia.cli.DiskScript;
import io.intarsia.cli.GapRuns;
import io.intarsia.cli.PageVisitor;
import io.intarsia.cli.Run;
import io.intarsia.formats.partition.Partition;
import io.intarsia.library.Gaps;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.coverage.Question;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.library.manifest.DiskManifest.PartitionEntry;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.server.alert.HealthCheck;
import io.intarsia.store.Inserter;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Every cause of incomplete coverage reaches every output, and an ordinary image has none. */
@Tag("slow")
class CoverageMatrixTest {
  /** Each image has a system in its first partition, and whatever its cause needs. */
  private static final String DISKS =
      """
      root() { # FSTAB-LINE...
        rm -rf r; system r 13; mkdir -p r/srv/{a,data}; put r/file text; put r/other more
        put r/etc/fstab "$@"; ext4 r
      }
      debug() { printf '%s\\n' "$@" | debugfs -w -f - r.fs; }
      poke() { printf "$3" | dd of=$1 bs=1 seek=$2 conv=notrunc status=none; }
      member() { # FILE NUMBER EVENTS ROLES: md 1.2, with r.fs as its data
        local -a w=([0]=0xa92b4efc 1 [4]=1 [8]=48 [18]=1 [20]=6144 [23]=2 [32]=2048 0 6144 0 8
          [40]=$2 [50]=$3 0 0xffffffff 0xffffffff 0 2 [64]=$4)
        local sum=0 bytes= i shift byte
        for i in ${w[@]}; do sum=$((sum + i)); done; w[54]=$((sum + (sum >> 32)))
        for i in {0..64}; do for shift in 0 8 16 24; do
          printf -v byte '\\\\%o' $((w[i] >> shift & 255)); bytes+=$byte
        done; done
        dd if=r.fs of=$1 bs=1M seek=1 status=none; poke $1 4096 "$bytes"
      }
      root 'UUID=1 none swap sw' 'tmpfs /tmp tmpfs' '/dev/sr0 /media/cdrom0 udf,iso9660 user' \\
        '/dev/cdrom /cd auto ro' 'UUID=2 /srv/data ext4 noauto' 'nas:/a /nfs nfs' '/nfs/b /b none bind' \\
        'host /share virtiofs' '/dev/xvdb /mnt auto nofail,comment=cloudconfig'
      disk ordinary r.fs,83
      root 'LABEL=d\\303\\244ta\\012 /srv/a ext4' 'UUID=1 /srv/data ext4'; disk mount r.fs,83
      root; printf 'LUKS\\272\\276' >luks; disk volume r.fs,83 luks,83
      member a 0 50 0xfffe0000; member b 1 40 0x1fffe; disk mirror a,fd b,fd
      truncate -s 6M ntfs; mkntfs -qFQ ntfs; printf 'hibr%4096s' >hibr
      ntfscp -q ntfs hibr hiberfil.sys; disk hibernation r.fs,83 ntfs,7
      zfs() { poke $1 261120 '\\014\\261\\272'; }
      poke swap 4086 SWAPSPACE2; zfs swap; disk pool r.fs,83 swap,83
      zfs r.fs; disk signature r.fs,83
      root; debug 'feature encrypt' 'sif other flags 0x80800'; disk encrypted r.fs,83
      root; debug 'sif other block[0] 0'; disk corrupt r.fs,83
      root; debug 'feature needs_recovery' 'ssv journal_inum 0'; disk log r.fs,83
      printf 'Package: zsh\\nMaintainer: De' >>r/var/lib/dpkg/status; ext4 r; disk database r.fs,83
      put osv/a.json '{"id":"DSA-1","affected":[{"package":{"ecosystem":"Debian:13","name":"openssl"},"versions":["1"]}]}'
      """;

  /** What an output depends on. Each includes the ones before it. */
  private enum Scope {
    ROOT_FILE,
    ALL_FILES,
    PACKAGES
  }

  /** A cause, with the narrowest scope that it affects. */
  private record Cause(String image, Scope scope, String warning) {}

  private static final List<Cause> CAUSES =
      List.of(
          new Cause("volume", Scope.ALL_FILES, "p2 was not examined: crypto_LUKS"),
          new Cause("pool", Scope.ALL_FILES, "p2 was not examined: zfs_member"),
          new Cause("mount", Scope.ALL_FILES, "mounts UUID=1 at /srv/data"),
          new Cause("encrypted", Scope.ALL_FILES, "the data of some files is encrypted"),
          new Cause("hibernation", Scope.ALL_FILES, "Windows is hibernated"),
          new Cause("corrupt", Scope.ROOT_FILE, "p1 was not examined completely: inode"),
          new Cause("log", Scope.ROOT_FILE, "journal was not fully replayed, so"),
          new Cause("signature", Scope.ROOT_FILE, "signatures of ext4 and ZFS"),
          new Cause("mirror", Scope.ROOT_FILE, "out-of-date member"),
          new Cause("database", Scope.PACKAGES, "the file is truncated"));

  @TempDir static Path home = Path.of("");
  private static LocalServices library;
  private static PageVisitor visitor;

  @BeforeAll
  static void checkIn() throws Exception {
    DiskScript.run(home, DISKS);
    library = LocalServices.of(Libraries.create(home.resolve(".intarsia"), 1 << 16));
    visitor = new PageVisitor(library, Principal.ofProcess());
    checkIn("ordinary", "ordinary");
    for (Cause cause : CAUSES) {
      checkIn(cause.image, cause.image);
    }
  }

  /** Most of these disks keep their free space, which adds a problem that is no gap. */
  private static void checkIn(String disk, String name) {
    Run.good(home, "checkin", home.resolve(disk + ".raw").toString(), name, "--free-space", "drop");
  }

  @AfterAll
  static void stop() throws IOException {
    visitor.close();
    library.close();
  }

  @ParameterizedTest
  @CsvSource({
    "ROOT_FILE, stderr, cat NAME:/file",
    "ROOT_FILE, stderr, --store URL cat NAME:/file",
    "ROOT_FILE, stderr, extract NAME:/file -",
    "ROOT_FILE, header, /api/images/NAME/1/content/file",
    "ROOT_FILE, header, /images/NAME/1/raw/file",
    "ROOT_FILE, body, /images/NAME/1/files/file",
    "ALL_FILES, stderr, ls NAME",
    "ALL_FILES, stderr, extract NAME:/ -",
    "ALL_FILES, stderr, search thesis --image NAME",
    "ALL_FILES, stdout, --json compare ordinary NAME",
    "ALL_FILES, stdout, --json similarity ordinary NAME",
    "ALL_FILES, stdout, --json scan NAME --with true",
    "ALL_FILES, header, /api/images/NAME/1/tar/srv",
    "ALL_FILES, header, /images/NAME/1/raw/",
    "ALL_FILES, body, /api/images/NAME/1/files/",
    "ALL_FILES, body, /api/files?glob=thesis&image=NAME",
    "ALL_FILES, body, /images/NAME/1",
    "ALL_FILES, body, /images/NAME/1/files",
    "ALL_FILES, body, /compare/ordinary/1/NAME/1",
    "PACKAGES, stderr, packages NAME",
    "PACKAGES, stdout, --json search --package vim --image NAME",
    "PACKAGES, stdout, --json compare ordinary NAME --packages",
    "PACKAGES, stdout, sbom NAME",
    "PACKAGES, stdout, sbom NAME --format spdx",
    "PACKAGES, stdout, --json scan NAME --advisories ~/osv",
    "PACKAGES, body, /api/images/NAME/1/packages",
    "PACKAGES, body, /images/NAME/1/packages",
    "PACKAGES, body, /compare/ordinary/1/NAME/1/packages"
  })
  void reportsTheCausesThatAffectAnOutput(Scope scope, String channel, String request)
      throws Exception {
    assertThat(output(channel, request, "ordinary", false)).doesNotContain("not examined");
    for (Cause cause : CAUSES) {
      boolean isAffected = cause.scope.compareTo(scope) <= 0;
      String output = output(channel, request, cause.image, isAffected);
      assertThat(output.contains(cause.warning)).as("%s: %s", cause, output).isEqualTo(isAffected);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "volume, PARTITION, p2",
    "corrupt, LISTING, p1",
    "mount, MOUNT, /srv/data",
    "database, PACKAGE_DATABASE, package-database"
  })
  void everyInterfaceReportsTheSameGap(String image, GapKind kind, String name) throws Exception {
    List<Gap> gaps = Gaps.of(library).ofSoftware(new ImageReference(image, 1));
    Gap gap = gaps.getLast();
    assertThat(gap).extracting(Gap::kind, Gap::name).containsExactly(kind, name);

    String document = visitor.get("/api/images/" + image + "/1/packages").body();
    assertThat(JsonMapper.shared().readTree(document).findValuesAsString("reason"))
        .isEqualTo(gaps.stream().map(Gap::reason).toList());
    assertThat(visitor.text("/images/" + image + "/1/packages")).contains(gap.reason());
    for (String store : List.of(library.directory().toString(), visitor.url())) {
      List<String> words = new ArrayList<>(List.of("--store", store, "packages", image, "--json"));
      Run open = Run.at(home, words.toArray(String[]::new));
      assertThat(open.status()).isEqualTo(5);
      assertThat(open.text().strip()).isEqualTo(document.strip());
      assertThat(open.err()).contains(gap.warning(), gap.acceptance());

      words.add("--allow-incomplete=other:" + name);
      assertThat(Run.at(home, words.toArray(String[]::new)).status()).isEqualTo(5);
      gaps.forEach(each -> words.add(each.acceptance()));
      Run accepted = Run.good(home, words.toArray(String[]::new));
      assertThat(accepted.text())
          .contains("\"accepted\":true")
          .doesNotContain("\"accepted\":false");
    }
    Run.good(home, "packages", "--allow-incomplete", image);
    assertScanAlertsUntilAccepted(image, gaps);
  }

  private static void assertScanAlertsUntilAccepted(String image, List<Gap> gaps)
      throws IOException {
    List<String> scan =
        new ArrayList<>(List.of("--json", "scan", image, "--advisories", home + "/osv"));
    List<Gap> reported = GapRuns.gapsOf(Run.expecting(5, home, scan.toArray(String[]::new)));
    assertThat(reported).containsAll(gaps); // a truncated entry also lacks the version to check
    assertThat(alerts(image)).contains(gaps.stream().map(Gap::acceptance).toList());
    reported.forEach(each -> scan.add(each.acceptance()));
    Run.good(home, scan.toArray(String[]::new));
    assertThat(alerts(image)).doesNotContain("was not checked");
  }

  private static String alerts(String image) throws IOException {
    return HealthCheck.of(library, null, Instant.now()).alerts().stream()
        .filter(alert -> alert.subject().equals(image + "@1"))
        .toList()
        .toString();
  }

  @Test
  void encryptedFilesAreAGapOnlyWhereTheirContentsMatter() throws IOException {
    Run.good(home, "search", "thesis", "--image", "encrypted");
    ImageReference ordinary = new ImageReference("ordinary", 1);
    List<Gap> gaps = Gaps.of(library).ofComparison(ordinary, new ImageReference("encrypted", 1));
    assertThat(gaps).extracting(Gap::kind).containsExactly(GapKind.CONTENT);
    for (String store : List.of(library.directory().toString(), visitor.url())) {
      GapRuns.assertOpenUntilAccepted(
          gaps, home, "--store", store, "compare", "ordinary", "encrypted");
    }
    Run.good(home, "compare", "ordinary", "encrypted", "--allow-incomplete=encrypted:p1");
    assertScanAlertsUntilAccepted("encrypted", gaps);
  }

  @Test
  void theLogsOfARegistryHiveAreNoGap() {
    String note = "/Windows/System32/config/SOFTWARE: " + InstalledSoftware.UNAPPLIED_LOGS;
    assertThat(Unexamined.ofPackages(new ImageReference("win", 1), note).affects(Question.TREE))
        .isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ordinary", "hibernation", "log"})
  void limitsAreNoGaps(String image) {
    Run.good(home, "extract", image + ":/", "-");
    Run.good(home, "search", "thesis", "--image", image);
  }

  private static String output(String channel, String template, String image, boolean isAffected)
      throws Exception {
    String request = template.replace("NAME", image).replace("URL", visitor.url());
    if (request.startsWith("/")) {
      HttpResponse<String> response = visitor.get(request);
      assertThat(response.statusCode()).as(request).isEqualTo(200);
      return channel.equals("body")
          ? response.body()
          : response.headers().allValues("Intarsia-Not-Examined").toString();
    }
    Run run = Run.at(home, request.replace("~", home.toString()).split(" ", -1));
    if (request.contains("scan")) {
      assertThat(run.status()).as(request).isEqualTo(isAffected ? 5 : 0);
    }
    return channel.equals("stderr") ? run.err() : new String(run.out(), StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/api/images/mount/1/tar/", "/images/mount/1/raw/"})
  void downloadsNoEmptyArchiveOfAMissingMount(String prefix) throws Exception {
    HttpResponse<String> mount = visitor.get(prefix + "srv/data");
    assertThat(mount.statusCode()).isEqualTo(404);
    assertThat(mount.body()).contains("mounts UUID=1 at /srv/data");
    assertThat(output("header", prefix + "etc", "", false)).isEqualTo("[]");
    assertThat(output("header", prefix, "", true)).contains("LABEL=d%C3%A4ta%0A at /srv");
  }

  @ParameterizedTest
  @ValueSource(strings = {"encrypted", "hibernation", "corrupt", "log", "signature"})
  void versionsOfEarlierReleasesGetTheSameAnswers(String image) throws IOException {
    ImageReference old = new ImageReference(image + "-old", 1);
    checkIn(image, old.name());
    rewriteAsEarlierRelease(old, UnaryOperator.identity());
    assertThat(messages(old)).hasSize(1).isEqualTo(messages(new ImageReference(image, 1)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ls -R NAME", "--store URL ls NAME:/srv/data"})
  void warnsOnceAboutAMount(String request) throws Exception {
    assertThat(output("stderr", request, "mount", true)).containsOnlyOnce("mounts UUID=1");
  }

  @Test
  void distrustsDynamicDisksThatEarlierReleasesRead() throws IOException {
    ImageReference old = new ImageReference("dynamic", 1);
    checkIn("ordinary", old.name());
    rewriteAsEarlierRelease(
        old, plain -> new Partition(1, plain.offset(), plain.length(), "0x42", null, null));
    assertThat(messages(old)).singleElement().asString().contains("p1", "may be wrong", "reindex");
  }

  private static List<String> messages(ImageReference version) throws IOException {
    return library.coverage().ofVersion(version).stream().map(Unexamined::message).toList();
  }

  /** Rewrites the manifests as release 0.4.0 wrote them, without recorded gaps. */
  private static void rewriteAsEarlierRelease(
      ImageReference version, UnaryOperator<Partition> change) throws IOException {
    try (Workspace workspace = new Workspace(library.directory());
        Inserter inserter = workspace.store().inserter()) {
      VersionFinder.Found found = VersionFinder.version(workspace, version);
      DiskManifest disk =
          StoredImage.of(workspace.objects(), found.manifest()).disks().getFirst().manifest();
      List<PartitionEntry> partitions = new ArrayList<>();
      for (PartitionEntry each : disk.partitions()) {
        Fingerprint tree =
            FileSystemManifest.get(workspace.objects(), Objects.requireNonNull(each.fileSystem()))
                .withGaps(null)
                .put(inserter::putObject);
        partitions.add(
            new PartitionEntry(
                change.apply(each.partition()), each.signature(), each.problem(), tree));
      }
      Fingerprint rewritten =
          new DiskManifest(disk.size(), disk.scheme(), List.of(), partitions, disk.nodes(), 0)
              .put(inserter::putObject);
      Fingerprint id =
          new ImageManifest(List.of(rewritten), List.of(), List.of(), null, null)
              .put(inserter::putObject);
      inserter.seal();
      assertThat(id).isNotEqualTo(found.manifest());
      Version stored = found.version();
      workspace.commit(
          inserter,
          catalog ->
              VersionRecord.of(
                  new CatalogChange.VersionReplaced(
                      stored.id(),
                      id.toBytes(),
                      stored.sizes(),
                      catalog.fileSystems(stored.id()))));
    }
  }
}
