package io.intarsia.interop.modify;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Kernel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Gives small systems a repository's password, and then searches for it. */
@Tag("root")
@Tag("slow")
class BindTest {
  private static final String PASSWORD = "s3cret-of-the-Mirror";
  private static final String AUTH = "/etc/apt/auth.conf.d/vendor.conf";

  private final Path directory;
  private final Path temporary;
  private final Path auth;
  private final Cli cli;
  private final AptMirror mirror;

  BindTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    temporary = Files.createDirectory(directory.resolve("temporary"));
    cli = Cli.create(directory.resolve("store"));
    mirror = new AptMirror(directory);
    auth =
        Files.writeString(
            directory.resolve("auth.conf"),
            "machine http://%s login ci password %s\n".formatted(mirror.address(), PASSWORD));
  }

  @BeforeEach
  void checkIn() {
    Kernel.required();
    mirror.publish("app", "1");
    cli.good("checkin", mirror.disk("base", "cp /bin/sync usr/bin; mkfifo never", "app_1"), "base");
  }

  @AfterEach
  void stop() {
    mirror.close();
  }

  private Cli.Running start(Cli through, Object... arguments) {
    return through.start(
        List.of(
            "env",
            "TMPDIR=" + temporary,
            "INTARSIA_DEBUG_LOG=" + temporary.resolve("debug.log"),
            "INTARSIA_HOST_CONFIG=" + directory.resolve("config.toml")),
        arguments);
  }

  /** Returns both outputs. */
  private String run(int status, Cli through, Object... arguments) {
    Cli.Outcome outcome = Cli.end(start(through, arguments));
    String text = new String(outcome.out(), ISO_8859_1) + outcome.err();
    assertThat(outcome.status()).as(text).isEqualTo(status);
    assertThat(text).doesNotContain(PASSWORD);
    return text;
  }

  @ParameterizedTest
  @ValueSource(strings = {"host", "vm"})
  void bindsAreReadOnlyAndLeaveNothingBehind(String backend) throws IOException {
    Path tree = Files.createDirectories(directory.resolve("tree/inner"));
    Files.writeString(tree.resolve("file"), "in a directory\n");
    String script =
        """
        grep -q 'login ci' /etc/hostname /opt/new/deep/inner/file && grep -q 'login ci' /run/secrets/auth
        grep -q 'in a directory' /opt/new/deep/inner/file
        for each in /etc/hostname /opt/new/deep/other /run/secrets/auth; do
          if (echo x >$each) 2>/dev/null; then exit 1; fi
        done
        cat /etc/hostname; sed 's/.* /is /' /etc/hostname >&2
        echo kept >/opt/new/own
        """;
    String output =
        run(
            0,
            cli.withBackend(backend),
            "edit",
            "base",
            "--bind=" + auth + ":/etc/hostname",
            "--bind=" + auth + ":/run/secrets/auth",
            "--bind=" + auth + ":" + AUTH,
            "--bind=" + tree.getParent() + ":/opt/new/deep",
            "--chroot",
            "--",
            "sh",
            "-ec",
            script);
    assertThat(output).contains("is " + "*".repeat(PASSWORD.length()));
    assertThat(cli.good("compare", "base@1", "base@2"))
        .asString()
        .contains("/opt/new/own")
        .doesNotContain("deep", "auth.conf", "hostname", "secrets");
    assertStoredNowhere("base");
  }

  @Test
  void aBindIsNoChangeAndBadOnesAreRefused() {
    String bind = "--bind=" + auth + ":";
    cli.good("edit", "base", bind + AUTH, "--chroot", "--", "grep", "-q", "ci", AUTH);
    assertThat(cli.json("versions", "base")).hasSize(1);

    cli.misused("requires --chroot", "edit", "base", bind + AUTH, "--", "true");
    cli.misused("absolute PATH", "patch", "base", bind + "relative");
    cli.misused("names of images", "patch", "--all", "--no-boot", bind + AUTH);
    cli.misused("names of images", "rebase", "--derived-from", "base", bind + AUTH);
    cli.refused("missing", "patch", "base", "--no-boot", "--bind=/missing:" + AUTH);
    cli.refused("not a regular file", "-q", "edit", "base", bind + "/etc", "--chroot", "--", "sh");
    cli.refused("needs that path", "-q", "edit", "base", bind + "/dev/x", "--chroot", "--", "sh");
  }

  @Test
  void onlyTheNamedImageReachesAPrivateRepository() throws IOException {
    mirror.publish("own", "1", "Depends: app (= 1)");
    cli.good("checkin", mirror.disk("web", "", "app_1 own_1"), "web", "--derived-from", "base");
    mirror.publish("app", "2");
    mirror.publish("own", "2", "Depends: app (= 2)");
    mirror.requirePassword(PASSWORD);
    Path advisories = Files.createDirectory(directory.resolve("osv"));
    Files.writeString(
        advisories.resolve("1.json"),
        """
        {"id": "TEST-1", "affected": [{"package": {"ecosystem": "Debian:12", "name": "other"}, "versions": ["1"]}]}
        """);
    String allow = "--allow-address=" + mirror.address();
    Object[] patch = {
      "patch", "--all", "--no-boot", "--advisories", advisories, allow, "--run", "cat " + AUTH
    };
    Path settings = directory.resolve("binds.toml");
    Files.writeString(settings, "[base]\nid = 1\nbind = ['%s:%s']\n".formatted(auth, AUTH));

    assertThat(run(1, cli, patch)).contains("401");
    assertThat(AptMirror.installed(cli, "base")).containsExactly("app 2");
    assertThat(AptMirror.installed(cli, "web")).containsExactly("app 1", "own 1");

    run(0, cli, "rebase", "web", "--onto=base", "--online", allow, "--bind=" + auth + ":" + AUTH);
    assertThat(AptMirror.installed(cli, "web")).containsExactly("app 2", "own 2");
    assertStoredNowhere("base", "web");
  }

  @Test
  void aCopyInTheImageIsRefusedEvenIfItIsDeleted() throws IOException {
    String copy = "cp %s /copy; sync -f /copy; rm /copy".formatted(AUTH);
    assertThat(
            run(
                1,
                cli,
                "edit",
                "base",
                "--bind=" + auth + ":" + AUTH,
                "--chroot",
                "--",
                "sh",
                "-c",
                copy))
        .contains("copied a password or key");
    assertThat(cli.json("versions", "base")).hasSize(1);
  }

  @Test
  @Tag("kill")
  @Timeout(600)
  void aKillLeavesNoSecretBehind() throws Exception {
    String copy =
        "cp %s /copy; echo MARK$((6*7))ER >/mark; sync -f /copy; echo ready; cat /never"
            .formatted(AUTH);
    Cli.Running running =
        start(
            cli, "edit", "base", "--bind=" + auth + ":" + AUTH, "--chroot", "--", "sh", "-c", copy);
    try {
      while (!Files.readString(running.out()).contains("ready")) {
        assertThat(running.process().isAlive()).as(Files.readString(running.err())).isTrue();
        Thread.sleep(20);
      }
      List<Path> processes = new ArrayList<>();
      Stream.concat(Stream.of(running.process().toHandle()), running.process().descendants())
          .map(each -> Path.of("/proc", Long.toString(each.pid())))
          .forEach(
              each -> processes.addAll(List.of(each.resolve("cmdline"), each.resolve("environ"))));
      assertThat(containing("/never", processes)).isNotEmpty();
      assertThat(containing(PASSWORD, processes)).isEmpty();
    } finally {
      running.process().toHandle().destroyForcibly();
      Cli.end(running);
    }
    assertThat(containing("MARK42ER", written())).as("the search covers the overlay").isNotEmpty();
    assertThat(containing(PASSWORD, written())).isEmpty();
    cli.good("edit", "base", "--", "true"); // removes what the killed process has mounted
  }

  /** Packs are compressed, so each version is also searched as a disk, with its free blocks. */
  private void assertStoredNowhere(String... images) throws IOException {
    for (String image : images) {
      for (JsonNode version : cli.json("versions", image)) {
        String name = image + "@" + version.get("version").asInt();
        cli.good("checkout", name, temporary.resolve(name + ".raw"));
      }
    }
    assertThat(containing(PASSWORD, written())).isEmpty();
  }

  private List<Path> written() throws IOException {
    try (Stream<Path> store = Files.walk(cli.store());
        Stream<Path> others = Files.walk(temporary)) {
      return Stream.concat(store, others).filter(Files::isRegularFile).toList();
    }
  }

  /** With grep, because the VM's scratch disk is too large to read into memory. */
  private static List<String> containing(String text, List<Path> files) throws IOException {
    List<String> command = new ArrayList<>(List.of("grep", "-lsF", text));
    files.forEach(each -> command.add(each.toString()));
    try (var found = new ProcessBuilder(command).start().inputReader()) {
      return found.lines().toList();
    }
  }
}
