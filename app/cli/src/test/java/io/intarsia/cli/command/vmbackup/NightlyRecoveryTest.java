package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Run;
import io.intarsia.cli.command.vmbackup.SimulatedHost.Guest;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.settings.SettingsDraft;
import io.intarsia.nightly.setup.ForgottenMirror;
import io.intarsia.store.StoreBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A new host has only the mirror of a lost one, and its recovery key. */
@Tag("slow")
class NightlyRecoveryTest {
  @TempDir static Path lost;
  private static String mirror;
  private static String key;
  private static List<String> mirrored;

  @TempDir Path home;

  @BeforeAll
  static void backUp() throws IOException {
    mirror = lost + "/usb";
    Files.writeString(
        config(lost),
        """
        store = '%s/store'
        mirror = '%s'
        keep-yearly = 3
        after-job = 'true'
        [vm.db]
        keep-last = 50
        """
            .formatted(lost, mirror));
    key = json(set(lost, Map.of("encrypt", true))).get("recoveryKey").asString();
    SimulatedHost host = new SimulatedHost("lost", StoreBackend::of);
    host.guests.put(SimulatedHost.vm("db"), new Guest(new byte[4096], true));
    Map<String, String> environment =
        Map.of("HOME", lost.toString(), "INTARSIA_KEY_COMMAND", "cat " + lost + "/backup.key");
    assertThat(
            host.job(new NightlySettings(config(lost), null, environment)).run().run().failures())
        .isEmpty();
    mirrored = mirrorFiles();
  }

  @BeforeEach
  void install() throws IOException {
    Files.writeString(
        config(home),
        "connect = 'test:///default'\nstore = '%s/store'\nkeep-daily = 7\n".formatted(home));
  }

  @AfterEach
  void leavesTheMirrorUnchanged() throws IOException {
    assertThat(mirrorFiles()).isEqualTo(mirrored);
  }

  @Test
  void readsTheMirrorUntilItIsDownloaded() throws IOException {
    json(set(home, Map.of("recover-from", mirror, "recovery-key", key)));
    assertThat(set(home, Map.of("recovery-key", "wrong")).status()).isEqualTo(1);
    JsonNode status = status();
    assertThat(status.get("problems")).isEmpty();
    assertThat(status.findValuesAsString("version")).containsExactly("db@1");
    assertThat(status.at("/storeArguments/0").asString()).isEqualTo("--store=" + mirror);
    assertThat(status.at("/recovery/downloaded").asBoolean()).isFalse();
    assertOffsite(status);
    assertThat(status + Files.readString(config(home))).doesNotContain(key);
    assertThat(Files.getPosixFilePermissions(Path.of(settings(home).get(Key.KEY_FILE))))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(set(home, Map.of("recover-from", "", "timer", true)).err()).contains("downloaded");
    json(set(home, Map.of("mirror", mirror, "store", home + "/store")));
    json(set(home, Map.of("mirror", "")));
    assertThat(home.resolve("store")).doesNotExist();

    JsonNode download = status.at("/recovery/arguments");
    Run.good(home, download.valueStream().map(JsonNode::asString).toArray(String[]::new));
    assertThat(status().at("/recovery/downloaded").asBoolean()).isTrue();
    assertThat(nightly(home, "").err()).contains("paused");
    assertThat(nightly(home, "", "--test").err()).contains("paused");

    json(set(home, Map.of("recover-from", "")));
    assertThat(status().has("recovery")).isFalse();
    assertThat(settings(home).destinations(Key.MIRROR)).containsExactly(mirror);
    assertOffsite(status());
    assertThat(status().findValuesAsString("version")).containsExactly("db@1");
  }

  @Test
  void resumesTheMirrorOnceAfterTheSettingIsRemovedByHand() throws IOException {
    String toml = Files.readString(config(home));
    json(set(home, Map.of("recover-from", mirror, "recovery-key", key)));
    Run.good(home, "--store", home + "/store", "init");
    for (boolean isFirst : List.of(true, false)) {
      Files.writeString(config(home), toml);
      NightlySettings settings = settings(home);
      ForgottenMirror.resume(
          settings,
          () -> new SettingsDraft(config(home), null, settings.environment(), null),
          _ -> {});
      assertThat(settings(home).destinations(Key.MIRROR))
          .isEqualTo(isFirst ? List.of(mirror) : List.of());
    }
  }

  @Test
  void keepsWhatTheLostHostKeptWithoutChangingTheSettings() {
    json(set(home, Map.of("recover-from", mirror, "recovery-key", key)));
    assertThat(settings(home).retentionText(SimulatedHost.vm("db"))).isEqualTo("7 daily");
    assertThat(status().get("warnings").toString()).contains("(db: 50 last)");
    assertThat(config(home)).content().doesNotContain("after-job", "mirror =");
  }

  @Test
  void theOldSettingsBeginARecoveryThatCanBeAbandoned() {
    json(set(home, Map.of("mirror", ":local:" + mirror, "key-file", lost + "/backup.key")));
    assertThat(status().findValuesAsString("version")).containsExactly("db@1");
    json(set(home, Map.of("recover-from", "")));
    assertThat(status().at("/store/state").asString()).isEqualTo("new");
  }

  @Test
  void refusesMistakes() throws IOException {
    assertRefused(Map.of("store", mirror), "it is a mirror");
    assertRefused(Map.of("store", ":local:" + mirror), "Restore from a mirror");
    assertRefused(Map.of("mirror", mirror, "encrypt", true), "already holds backups");
    assertRefused(Map.of("recover-from", mirror), "recovery key");
    assertRefused(Map.of("recover-from", mirror, "recovery-key", key.substring(1)), "key");
    assertRefused(Map.of("recover-from", home + "/none", "recovery-key", key), "no mirror");
    assertRefused(Map.of("recover-from", lost + "/store"), "not a mirror");
    assertRefused(Map.of("recover-from", mirror, "store", mirror + "/new"), "inside each other");
    assertRefused(Map.of("recover-from", mirror, "store", lost + "/store"), "empty directory");
  }

  @Test
  void neverQuotesAKeyInAnotherField() throws IOException {
    String digits = key.replace("-", "");
    for (String name : Stream.concat(Key.names().stream(), Stream.of("time")).toList()) {
      for (String text :
          List.of(key, "/srv/" + key, key.substring(3), digits, digits.substring(1))) {
        assertRefused(Map.of(name, text), "looks like the key");
      }
    }
    for (String name : List.of("store", "recover-from", "key-file", "mirror", "mail", "time")) {
      assertRefused(Map.of(name, mirror + digits), "looks like the key");
      assertRefused(Map.of(name, digits + mirror), "looks like the key");
    }
    json(set(lost, Map.of("webhook", "https://example.org/?token=" + "5a".repeat(32))));
    assertThat(set(home, Map.of("key-file", "sesame")).err())
        .contains("absolute path")
        .doesNotContain("sesame");
    assertThat(nightly(home, "", "--set=recovery-key=" + key).err())
        .contains("command line")
        .doesNotContain(key);
  }

  private static void assertOffsite(JsonNode status) {
    assertThat(status.findValue("offsite")).map(JsonNode::asString).containsExactly(mirror);
    assertThat(status.at("/copies/0/overdue").asBoolean()).isFalse();
  }

  private void assertRefused(Map<String, Object> form, String message) throws IOException {
    String before = Files.readString(config(home));
    Run run = set(home, form);
    assertThat(run.status()).as(run.err()).isEqualTo(1);
    assertThat(run.err()).contains(message).doesNotContain(key.split("-"));
    assertThat(config(home)).hasContent(before);
    assertThat(home.toFile().list((_, name) -> !name.startsWith(".")))
        .containsExactly("nightly.toml");
  }

  private static List<String> mirrorFiles() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of(mirror))) {
      return files.map(file -> file + " " + file.toFile().lastModified()).sorted().toList();
    }
  }

  private static Path config(Path host) {
    return host.resolve("nightly.toml");
  }

  private static NightlySettings settings(Path host) {
    return new NightlySettings(config(host), null, Map.of("HOME", host.toString()));
  }

  private JsonNode status() {
    return json(nightly(home, "", "--status"));
  }

  private static Run set(Path host, Map<String, Object> form) {
    return nightly(host, JsonMapper.shared().writeValueAsString(form), "--set", "-");
  }

  private static Run nightly(Path host, String input, String... options) {
    List<String> words = new ArrayList<>(List.of("nightly", "--json", "--config=" + config(host)));
    words.addAll(List.of(options));
    return Run.withInput(Map.of("HOME", host.toString()), input, words);
  }

  private static JsonNode json(Run run) {
    assertThat(run.status()).as(run.err()).isZero();
    return JsonMapper.shared().readTree(run.out());
  }
}
