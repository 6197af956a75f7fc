package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Run;
import io.intarsia.cli.command.vmbackup.SimulatedHost.Guest;
import io.intarsia.library.host.HostProgram;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.store.StoreBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("slow")
class NightlySetupTest {
  @TempDir Path home;
  private final Map<String, String> environment = new HashMap<>();

  private Path config() {
    return home.resolve("nightly.toml");
  }

  private Path store() {
    return home.resolve("a 'new' <store>");
  }

  @BeforeEach
  void install() throws IOException {
    environment.put("HOME", home.toString());
    Files.writeString(
        config(),
        "connect = 'test:///default'\nstore = '%s/first'\n".formatted(home)
            + Files.readString(Path.of("src/package/nightly.toml")));
  }

  private Run nightly(String input, String... options) {
    List<String> words = new ArrayList<>(List.of("nightly", "--json", "--config=" + config()));
    words.addAll(List.of(options));
    return Run.withInput(environment, input, words);
  }

  private static JsonNode json(Run run) {
    assertThat(run.status()).as(run.err()).isZero();
    return JsonMapper.shared().readTree(run.out());
  }

  private Run set(Object form) {
    return nightly(JsonMapper.shared().writeValueAsString(form), "--set", "-");
  }

  private JsonNode status() {
    return json(nightly("", "--status"));
  }

  @Test
  void aMissingStoreIsNotShownAsEmpty() throws IOException {
    json(set(Map.of("store", store().toString(), "vm.test.skip", true)));
    nightly(""); // the host remembers the store
    Files.move(store(), home.resolve("unmounted"));
    Files.createDirectory(store());

    Run status = Run.in(environment, false, "nightly", "--config=" + config(), "--status");
    assertThat(status.text()).containsPattern("test +unknown +\\? +\\?");
    assertThat(Run.at(home, "--store=" + store(), "backups").err())
        .contains("check that its disk is mounted");
  }

  @Test
  void oneRequestSetsUpANewHost() throws IOException {
    assertThat(status().at("/store/state").asString()).isEqualTo("new");
    JsonNode done =
        json(
            set(
                Map.of(
                    "store",
                    store().toString(),
                    "encrypt",
                    true,
                    "mirror",
                    List.of(home + "/usb"),
                    "mail",
                    "ops@example.org",
                    "smtp",
                    "localhost:465",
                    "smtp-user",
                    "me@example.org",
                    "smtp-password",
                    "open \"sesame\"",
                    "keep-daily",
                    9,
                    "vm.test.skip",
                    true)));

    Path recovery = Files.writeString(home.resolve("paper"), done.get("recoveryKey").asString());
    Run.good(home, "--store=" + store(), "--key-file=" + recovery, "list");
    assertThat(config())
        .content()
        .contains("smtp = \"smtps://me%40example.org@localhost:465\"", "\nkeep-daily = 9\n")
        .doesNotContain("sesame");
    assertThat(home.resolve("nightly.smtp-password")).hasContent("open \"sesame\"");
    for (String secret : List.of("backup.key", "nightly.smtp-password")) {
      assertThat(Files.getPosixFilePermissions(home.resolve(secret)))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
    JsonNode status = status();
    assertThat(status.get("problems")).isEmpty();
    assertThat(status.at("/store/encrypted").asBoolean()).isTrue();
    assertThat(status.at("/vms/0/skip").asBoolean()).isTrue();
    assertThat(json(set(status.get("settings"))).get("changed")).isEmpty();
    assertThat(set(Map.of("smtp", "localhost:587")).err()).contains("needs a password");
    assertThat(set(Map.of("key-file", "")).err()).contains("is encrypted");
    json(set(Map.of("smtp-user", "")));
    assertThat(config()).content().doesNotContain("smtp-password-file");
  }

  @Test
  void showsTheRecoveryKeyIfThePasswordCannotBeSaved() throws IOException {
    Path obstacle =
        Files.createSymbolicLink(home.resolve("nightly.smtp-password"), home.resolve("missing"));
    Map<String, Object> form =
        Map.of(
            "store",
            store().toString(),
            "encrypt",
            true,
            "smtp",
            "localhost:465",
            "smtp-user",
            "me",
            "smtp-password",
            "sesame");
    assertFailsWithRecoveryKey(set(form));

    Files.delete(obstacle);
    json(set(form));
    assertThat(status().at("/store/encrypted").asBoolean()).isTrue();
  }

  @Test
  void showsTheRecoveryKeyIfTheSettingsCannotBeSaved() throws IOException {
    // Edits the settings while the store is being created.
    environment.put(
        "INTARSIA_KEY_COMMAND", "echo >>%s; echo %s".formatted(config(), "01".repeat(32)));
    assertFailsWithRecoveryKey(set(Map.of("store", store().toString(), "encrypt", true)));
  }

  private void assertFailsWithRecoveryKey(Run run) throws IOException {
    assertThat(run.status()).isEqualTo(1);
    assertThat(run.err()).contains("the store was created, but the settings were not saved");
    JsonNode report = JsonMapper.shared().readTree(run.out());
    assertThat(report.get("changed")).isEmpty();
    Path recovery = Files.writeString(home.resolve("paper"), report.get("recoveryKey").asString());
    Run.good(home, "--store=" + store(), "--key-file=" + recovery, "list");
  }

  @ParameterizedTest
  @CsvSource({
    "keep-dayly=1, keep-daily",
    "keep-daily=x, whole number",
    "mirror=s3://bucket/vms, rclone config",
    "mirror=usb, absolute path",
    "vm.tset.skip=true, no VM 'tset'",
    "vm.test.gc=true, whole job",
    "smtp-user=me, needs a password",
    "smtp=smtp://me:sesame@localhost, password separately",
    "smtp-password=sesame, command line",
    "timer=true, has no timer",
    "before-job=true, may mount",
    "-, JSON object"
  })
  void aRefusedRequestChangesNothing(String setting, String message) throws IOException {
    String before = Files.readString(config());
    Run run =
        nightly(
            "{\"smtp-password\": sesame}",
            "--set=store=" + store(),
            "--set=encrypt=true",
            "--set=" + setting);

    assertThat(run.status()).isEqualTo(1);
    assertThat(run.err()).contains(message).doesNotContain("sesame");
    assertThat(config()).hasContent(before);
    assertThat(home.toFile().list()).containsExactly("nightly.toml");
  }

  @Test
  void listsRestorePointsAndDoesNotReplaceAMissingStore() throws IOException {
    Map<String, Object> form = Map.of("store", store().toString(), "keep-last", 2);
    json(set(form));
    SimulatedHost other = new SimulatedHost("kvm2", StoreBackend::of);
    other.guests.put(SimulatedHost.vm("db"), new Guest(new byte[4096], true));
    for (int night = 0; night < 2; night++) {
      assertThat(other.job(new NightlySettings(config(), null, environment)).run().status())
          .isZero();
    }
    Path disk = Files.write(home.resolve("disk"), new byte[4096]);
    Run.good(home, "--store=" + store(), "checkin", disk.toString(), "db");

    JsonNode vms = status().get("vms");
    assertThat(vms.findValuesAsString("state")).containsExactly("missing", "good");
    assertThat(vms.findValuesAsString("defined")).containsExactly("true", "false");
    assertThat(vms.findValuesAsString("version")).containsExactly("db@2", "db@1");
    assertThat(set(Map.of("encrypt", true)).err()).contains("in place");

    Files.move(store(), home.resolve("unmounted"));
    json(set(form));
    assertThat(status().at("/store/state").asString()).isEqualTo("unavailable");
    assertThat(status().get("problems").toString()).contains("is missing", "disk is mounted");
    assertThat(store()).doesNotExist();

    Run.good(home, "--store=" + store(), "init");
    assertThat(status().get("problems").toString()).contains("has been replaced");
  }

  @Test
  void reportsAnUnfinishedRollback() throws IOException {
    Path node =
        Files.writeString(
            home.resolve("node.xml"),
            """
            <node><domain type='test' xmlns:test='http://libvirt.org/schemas/domain/test/1.0'>
              <name>web</name><uuid>6695eb01-f6a4-8304-79aa-97f2502e1930</uuid>
              <memory>8192</memory><os><type>hvm</type></os><test:runstate>5</test:runstate>
              <metadata><intarsia:rollback xmlns:intarsia='urn:intarsia:rollback:1' argument='web@3'/></metadata>
            </domain></node>
            """);
    Files.writeString(
        config(), "connect = 'test://%s'\nstore = '%s/first'\n".formatted(node, home));
    assertThat(status().at("/problems/0").asString())
        .startsWith("web cannot start until its rollback to web@3 has finished");
  }

  /** Only the connection is simulated; interop/ssh.sh has a real server. */
  @Test
  void acceptsOnlyTheHostKeyThatWasShown() throws IOException {
    HostProgram.run(List.of("ssh-keygen", "-t", "ed25519", "-N", "", "-f", home + "/host"));
    Files.writeString(
        home.resolve("config"),
        "IdentityFile %1$s/id_ed25519\nUserKnownHostsFile %1$s/known\n".formatted(home));
    Files.writeString(
        home.resolve("ssh"),
        """
        cd
        [ "$1" != -G ] || exec ssh -F config "$@"
        [ -e known ] || echo "localhost $(cat host.pub)" >"$(echo "$1" | cut -d '"' -f 2)"
        """);
    environment.put("INTARSIA_SSH_COMMAND", "sh ~/ssh");

    JsonNode login = json(set(Map.of("push", "ssh://localhost/a \"b\""))).at("/ssh/0");
    assertThat(login.get("authorizedKeys").asString())
        .isEqualTo(
            "restrict,command=\"intarsia --store '/a \\\"b\\\"' serve-ssh --append-only\" "
                + Files.readString(home.resolve("id_ed25519.pub")).strip());
    assertThat(set(Map.of("host-key", "SHA256:other")).status()).isEqualTo(1);
    assertThat(home.resolve("known")).doesNotExist();
    json(set(Map.of("host-key", login.get("fingerprint"))));
    assertThat(home.resolve("known"))
        .hasContent("localhost " + Files.readString(home.resolve("host.pub")));

    JsonNode encrypted =
        json(set(Map.of("store", home + "/encrypted", "encrypt", true))).at("/ssh/0");
    assertThat(encrypted.get("init").asString())
        .endsWith("--key-file ~/intarsia.key init --encrypt");
    assertThat(encrypted.get("authorizedKeys").asString())
        .contains("--key-file ~/intarsia.key serve-ssh");
  }
}
