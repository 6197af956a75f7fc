package io.intarsia.cli.command.other;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.Omission;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.cli.DiskScript;
import io.intarsia.cli.Mirror;
import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.remote.download.Source;
import io.intarsia.remote.protocol.JsonText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** interop/hosts/doctor.sh covers the faults that need a system of their own. */
@Tag("daemon")
class DoctorCommandTest {
  @TempDir Path home;

  /** No daemon listens on the socket. */
  private Run doctor(String... words) {
    String uri = "qemu+unix:///system?socket=" + home + "/none&password=hunter2";
    List<String> all = new ArrayList<>(List.of("doctor", "--timeout", "600", "--connect", uri));
    all.addAll(List.of(words));
    return Run.at(home, all.toArray(String[]::new));
  }

  @Test
  void reportsEachCauseAndRedactsSecrets() {
    Run run = doctor("--test", "--store", home + "/unmounted", "--scratch", home + "/missing");
    assertThat(run.status()).isEqualTo(1);
    assertThat(run.text())
        .containsPattern("failed +store +there is no store in .*unmounted.*\n +-> mount")
        .containsPattern("failed +scratch .*missing does not exist")
        .containsPattern("failed +libvirt +the libvirt daemon is not running.*\n +-> start it")
        .containsPattern("skipped +test")
        .doesNotContain("hunter2");
    assertThat(home).isEmptyDirectory();
  }

  @Test
  void warnsThatAMissingLibvirtDaemonAffectsBackups() {
    assertThat(doctor().text())
        .containsPattern("warning +libvirt .*not running.*affects only backup and restore")
        .containsPattern("(ok|warning|skipped) +shares .*--mount")
        .containsPattern("ok +backend +edit");
    assertThat(doctor("--json").text().replaceAll("\\s", ""))
        .contains("\"name\":\"libvirt\",\"status\":\"warning\",\"affects\":\"backup\"");
  }

  @Test
  void needsNoKeyAndDoesNotModifyTheStore() throws IOException {
    Path key = Files.writeString(home.resolve("key"), "01".repeat(32));
    Run.good(home, "init", "--encrypt", "--key-file", key.toString());
    List<String> before = files();
    assertThat(doctor().text()).containsPattern("(ok|warning) +store .*\\(encrypted");
    assertThat(files()).isEqualTo(before);
  }

  @Test
  void findsAPushThatWouldDropEncryption() throws IOException {
    Path key = Files.writeString(home.resolve("key"), "01".repeat(32));
    String far = home + "/far";
    Run.good(home, "init", "--encrypt", "--key-file", key.toString());
    Run.good(home, "--store", far, "init");
    Map<String, String> environment = Map.of("HOME", home.toString(), "INTARSIA_BACKUP_PUSH", far);
    String[] words = {
      "doctor", "--timeout", "600", "--connect", "qemu+unix:///system?socket=" + home + "/none"
    };
    assertThat(Run.in(environment, false, words).text())
        .containsPattern("warning +store .*cannot push to .*far.*\n +-> .*accept.decrypted");
    Run.good(home, "--store", far, "config", "accept.decrypted", "on");
    assertThat(Run.in(environment, false, words).text()).doesNotContain("cannot push");
  }

  @Test
  void reportsAnIncompleteStoreAndAnInvalidUrl() throws IOException {
    Run.good(home, "init");
    Files.delete(home.resolve(".intarsia/packs"));
    Files.createFile(home.resolve(".intarsia/read-cache"));
    assertThat(doctor().text())
        .containsPattern("failed +store .*it has no packs/")
        .containsPattern("warning +cache .*not a directory");
    assertThat(doctor("--store", "http://127.0.0.1:1/?key=hunter2").text())
        .contains("'http://127.0.0.1:1/?***'");
  }

  @Test
  void reportsADatabaseWithoutTlsInPlainWords() throws IOException {
    try (ServerSocket database = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
      Thread.ofVirtual().start(() -> declineTls(database));
      Path cluster =
          Files.createFile(
              home.resolve("cluster.toml"),
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.writeString(
          cluster,
          """
          [s3]
          endpoint = "http://127.0.0.1:1"
          bucket = "images"
          access-key = "key"
          secret-key = "secret"
          [database]
          url = "postgresql://127.0.0.1:%d/intarsia?sslmode=require"
          user = "intarsia"
          password = "password"
          [local]
          directory = "%s/node"
          """
              .formatted(database.getLocalPort(), home));
      assertThat(doctor("--store", cluster.toString()).text())
          .containsPattern("failed +store +database error: .*needs TLS");
    }
  }

  /** Answers each SSLRequest of the PostgreSQL protocol with N, until the socket is closed. */
  private static void declineTls(ServerSocket database) {
    while (!database.isClosed()) {
      try (Socket client = database.accept()) {
        client.getInputStream().readNBytes(8);
        client.getOutputStream().write('N');
      } catch (IOException e) {
        // The client or the test has ended.
      }
    }
  }

  @Test
  void findsADownloadSourceThatRefreshWouldRefuse() throws IOException {
    Path saved = Files.createDirectories(home.resolve(".config/intarsia/sources")).resolve("01");
    Files.writeString(
        saved, JsonText.of(new Source("http://anna:hunter2@images.test/disk", null, null, null)));
    assertThat(doctor().text())
        .containsPattern("warning +sources .*http://images.test/disk.*\n +-> .*INTARSIA_INSECURE")
        .doesNotContain("hunter2");
  }

  private String doctorWith(String variable, String value) {
    String uri = "qemu+unix:///system?socket=" + home + "/none";
    Map<String, String> environment = Map.of("HOME", home.toString(), variable, value);
    return Run.in(environment, false, "doctor", "--timeout", "600", "--connect", uri).text();
  }

  @Test
  void findsTheFeedsThatWouldStopPatch() throws IOException {
    DiskScript.run(
        home,
        """
        put web/srv/node_modules/minimist/package.json '{"name":"minimist","version":"1.2.5"}'
        system web 12; ext4 web
        put osv/old.json '{"id":"OLD","modified":"2020-01-01T00:00:00Z","affected":[{"package":
          {"ecosystem":"Debian:12","name":"zlib"},"versions":["1"]}]}'
        """);
    Run.good(home, "checkin", home + "/web.fs", "web");
    assertThat(doctorWith("PATCH_OPTIONS", "--all --advisories " + home + "/osv"))
        .containsPattern(
            "warning +feeds .*Debian feed is stale.*npm feed is missing.*\n.*upgrading");
    assertThat(doctorWith("INTARSIA_ADVISORY_MIRROR", "http://mirror.test/osv"))
        .containsPattern("warning +feeds .*could forge.*INTARSIA_INSECURE");
  }

  @Test
  void namesTheJobsThatWillBeIncomplete() throws IOException {
    Run.good(home, "checkin", Files.write(home.resolve("disk"), new byte[4096]).toString(), "web");
    try (LibraryServices library = LibraryServices.of(Libraries.open(home.resolve(".intarsia")))) {
      var omissions = List.of(new Omission(Omission.Cause.KEPT_BACK, "zlib"));
      var problem = new VersionStatus.PatchProblem("incomplete", omissions, null);
      library.releases().record(new ImageReference("web", 1), VersionStatus.of(problem));
    }
    Path host =
        Files.writeString(
            home.resolve("host.xml"),
            """
            <node><domain type='test'><name>db</name><uuid>00000001-3f0e-4d0c-9a51-6c1f6f1f0001</uuid>
            <memory>8192</memory><os><type>hvm</type></os><devices>
            <disk type='file'><source file='/a'/><target dev='vda'/></disk>
            <disk type='file'><source file='/b'/><target dev='vdb'/><shareable/></disk>
            </devices></domain></node>
            """);
    String[] words = {"doctor", "--timeout", "600", "--connect", "test://" + host};
    assertThat(Run.at(home, words).text())
        .containsPattern(
            "warning +gaps .*nightly.toml will exit with 5: db: vdb .*exclude-disks.*patch.timer"
                + " will exit with 5: web: .*zlib");
    Map<String, String> accepting =
        Map.of(
            "HOME",
            home.toString(),
            "INTARSIA_BACKUP_OPTIONS",
            "--exclude db:vdb",
            "PATCH_OPTIONS",
            "--all --allow-incomplete=zlib");
    assertThat(Run.in(accepting, false, words).text()).containsPattern("ok +gaps");
  }

  @Test
  void findsAServerThatTheNightlyJobCannotPushTo() throws IOException {
    try (Mirror other = new Mirror()) {
      assertThat(doctorWith("INTARSIA_BACKUP_PUSH", other.url("")))
          .containsPattern("warning +job .*" + other.url(""));
    }
  }

  @Test
  void checksTheStoreThatTheNightlyJobTakesFromTheHost() throws IOException {
    try (Mirror other = new Mirror()) {
      Path config =
          Files.writeString(home.resolve("config.toml"), "store = '" + other.url("") + "'");
      assertThat(doctorWith("INTARSIA_HOST_CONFIG", config.toString()))
          .containsPattern("warning +job .*127\\.0\\.0\\.1");
    }
  }

  private List<String> files() throws IOException {
    try (Stream<Path> files = Files.walk(home)) {
      return files.map(file -> file + " " + file.toFile().lastModified()).sorted().toList();
    }
  }
}
