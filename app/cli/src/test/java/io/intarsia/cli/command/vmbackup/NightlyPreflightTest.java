package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.intarsia.cli.Run;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.nightly.Checklist;
import io.intarsia.nightly.Preflight;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.store.StoreBackend;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code nightly --test}, with rclone. interop/ssh.sh tests it against sshd. */
@Tag("slow")
class NightlyPreflightTest {
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);

  @TempDir Path home;
  private final SimulatedHost host = new SimulatedHost("kvm1", StoreBackend::of);

  @BeforeEach
  void createStoreAndVm() {
    Run.good(home, "init");
    host.guests.put(SimulatedHost.vm("db"), new SimulatedHost.Guest(new byte[4096], true));
  }

  private NightlySettings settings(String toml) throws IOException {
    return new NightlySettings(
        Files.writeString(home.resolve("nightly.toml"), toml.replace("$D", home.toString())),
        null,
        Map.of(
            "INTARSIA_STORE",
            home + "/.intarsia",
            "HOME",
            home.toString(),
            "RCLONE_CONFIG",
            "/dev/null"));
  }

  private String test(boolean passes, String toml) throws IOException {
    NightlySettings settings = settings(toml);
    Checklist checks = new Preflight(settings, host.with(settings), _ -> {}).run();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (TextOutput text = new TextOutput(out, false)) {
      checks.text(text, false);
    }
    String report = out.toString(StandardCharsets.UTF_8);
    assertThat(checks.hasFailed()).as(report).isNotEqualTo(passes);
    return report;
  }

  /** Every directory and file, with its content, except what any reader of a store may write. */
  private Map<String, String> files() throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(home)) {
      for (Path path : paths.toList()) {
        String name = home.relativize(path).toString();
        if (!name.matches("nightly.toml|.*/(catalog|locks/).*")) {
          files.put(
              name,
              Files.isDirectory(path) ? "" : Files.readString(path, StandardCharsets.ISO_8859_1));
        }
      }
    }
    return files;
  }

  @Test
  void leavesNothingInNewOrUsedDestinations() throws IOException {
    Run.good(home, "--store", home + "/far", "init");
    assertThat(host.job(settings("mirror = '$D/used'")).run().status()).isZero();
    Map<String, String> before = files();
    String report =
        test(
            true,
            """
            push = '$D/far'
            mirror = ['$D/used', '$D/new/images']
            before-job = 'touch $D/ran'
            after-job = 'touch $D/ran'
            """);
    assertThat(report)
        .contains(
            "far: the destination is writable",
            "used: the destination is writable",
            "images: the destination is writable");
    assertThat(files().keySet()).containsExactlyElementsOf(before.keySet());
    assertThat(files()).isEqualTo(before);
  }

  @Test
  void warnsOfVariablesThatAScheduledRunLacks() throws IOException {
    assertThat(test(true, "")).contains("not inherit HOME, INTARSIA_STORE, RCLONE_CONFIG from");

    Path file = Files.writeString(home.resolve("variables"), "RCLONE_CONFIG=/dev/null\n");
    Map<String, String> environment = settings("").environment();
    environment.put("HOME", System.getProperty("user.home"));
    NightlySettings withFile = new NightlySettings(home.resolve("nightly.toml"), file, environment);
    assertThat(withFile.environmentWarning()).contains("not inherit INTARSIA_STORE from");
  }

  @Test
  void predictsThatAPlainStoreRefusesAnEncryptedDisk() throws IOException {
    host.encrypted.add(SimulatedHost.vm("db").uuid());
    assertThat(test(false, "")).contains("failed   vm db", "accept.decrypted");
    Run.good(home, "config", "accept.decrypted", "on");
    test(true, "");
  }

  @Test
  void checksTheScratchDirectory() throws IOException {
    String toml = "[vm.db]\nscratch = '$D/fast'";
    assertThat(test(false, toml)).contains("fast: no such directory");
    Files.createDirectory(home.resolve("fast"));
    assertThat(test(true, toml)).contains("fast is writable");
  }

  @Test
  void recommendsACopyOnlyIfThereIsNone() throws IOException {
    host.sharedDiskWarning = "shares a disk";
    Run.good(home, "--store", home + "/far", "init");
    assertThat(test(true, "")).contains("shares a disk", "push or mirror");
    assertThat(test(true, "push = '$D/far'"))
        .contains("shares a disk")
        .doesNotContain("push or mirror");
  }

  @Test
  void keepsMessagesOutOfTheJsonDocument() throws IOException {
    Map<String, String> environment =
        settings("connect = 'test:///default'\nverify = false\n[vm.test]\nskip = true")
            .environment();
    Run run = Run.in(environment, false, "nightly", "--json", "--config", home + "/nightly.toml");
    assertThat(run.text()).startsWith("{").hasLineCount(1);
    assertThat(run.err()).contains("test: skipped");
  }

  @Test
  void sshTriesNoPasswords() throws IOException {
    Path ssh =
        Files.writeString(
            home.resolve("ssh"), "#!/bin/sh\necho \"$@\" >\"$0.arguments\"\nexit 255\n");
    assertThat(ssh.toFile().setExecutable(true)).isTrue();
    Map<String, String> environment =
        settings("connect = 'test:///default'\npush = 'ssh://127.0.0.1:1/store'").environment();
    environment.put("PATH", home + ":" + System.getenv("PATH"));
    Run run = Run.in(environment, false, "nightly", "--test", "--config", home + "/nightly.toml");
    assertThat(home.resolve("ssh.arguments")).as("%s", run).content().contains("BatchMode=yes");
  }

  @Test
  void reportsEveryFailureWithItsRemedy() throws IOException {
    Files.writeString(Files.createDirectory(home.resolve("photos")).resolve("cat.jpg"), "");
    Files.createDirectory(home.resolve("empty"));
    try (Socket notListening = new Socket()) {
      notListening.bind(ANY_PORT);
      String report =
          test(
              false,
              """
              keep-dayly = 7
              push = '$D/.intarsia'
              mirror = ['undefined:images', '$D/photos', ':union,upstreams="$D/empty:ro $D/empty:ro":']
              mail = 'ops@example.org'
              smtp = 'smtp://127.0.0.1:PORT'
              ping = 'http://127.0.0.1:PORT/sesame'
              """
                  .replace("PORT", "" + notListening.getLocalPort()));
      assertThat(report)
          .containsSubsequence(
              "failed   settings",
              "keep-dayly",
              "failed   push",
              "-> push the backups to another store",
              "failed   mirror undefined:images",
              "-> define or correct the remote",
              "failed   mirror",
              "-> choose an empty destination",
              "failed   mirror :union",
              "cannot write to",
              "must allow",
              "failed   mail",
              "-> check that the mail server",
              "failed   ping",
              "-> check the URL")
          .doesNotContain("sesame");
    }
  }

  @Test
  void namesTheSettingForAMissingKey() throws IOException {
    Path key = Files.writeString(home.resolve("key"), "a long passphrase");
    Run.good(home, "--store", home + "/far", "--key-file", key.toString(), "init", "--encrypt");
    assertThat(test(false, "push = '$D/far'")).contains("setting 'push-key-file'");
    test(true, "push = '$D/far'\npush-key-file = '$D/key'");
  }

  @Test
  void sendsATestMessageEvenWithoutAStoreButNeverAPing() throws IOException {
    List<String> requests = new CopyOnWriteArrayList<>();
    HttpServer server = HttpServer.create(ANY_PORT, 0);
    server.createContext(
        "/",
        exchange -> {
          byte[] body = exchange.getRequestBody().readAllBytes();
          requests.add(exchange.getRequestURI() + new String(body, StandardCharsets.UTF_8));
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    try {
      String toml =
          "webhook = '%s/hook'\nping = '%1$s/ping'"
              .formatted("http://127.0.0.1:" + server.getAddress().getPort());
      assertThat(test(true, toml)).contains("ok       ping");
      Files.move(home.resolve(".intarsia"), home.resolve("away"));
      assertThat(test(false, toml)).contains("failed   store");
      assertThat(home.resolve(".intarsia")).doesNotExist();
      assertThat(requests)
          .hasSize(2)
          .allMatch(each -> each.startsWith("/hook") && each.contains("\"test\":true"));
    } finally {
      server.stop(0);
    }
  }
}
