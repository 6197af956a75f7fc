package io.intarsia.cli.command.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.work.Budget;
import io.intarsia.cli.Run;
import io.intarsia.command.ThreadLimit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which store the commands and the packaged services use. */
class DefaultStoreTest {
  @TempDir Path home;
  private final Map<String, String> environment = new HashMap<>();

  @BeforeEach
  void isolate() {
    environment.put("HOME", home.toString());
    environment.put("INTARSIA_HOST_CONFIG", home.resolve("host.toml").toString());
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(home.resolve(file).getParent());
    Files.writeString(home.resolve(file), text);
  }

  private Run run(String... args) {
    return Run.in(environment, false, args);
  }

  @Test
  void resolvesTheStoreInOrderOfPrecedence() throws IOException {
    assertThat(run("where").text()).isEqualTo(home + "/.intarsia\n");
    assertThat(run("where", "--host").text()).isEmpty();
    write("host.toml", "\uFEFF# Shared\r\n\r\nstore = \"/srv/a #1\"  # comment \r\n");
    assertThat(run("where").text()).isEqualTo("/srv/a #1\n");
    Files.createDirectory(home.resolve(".intarsia"));
    assertThat(run("where").text()).isEqualTo(home + "/.intarsia\n");
    write(".config/intarsia/config.toml", "store='~/mine'");
    assertThat(run("where").text()).isEqualTo(home + "/mine\n");
    write("xdg/intarsia/config.toml", "store = 'https://images.example.org'");
    environment.put("XDG_CONFIG_HOME", home + "/xdg");
    assertThat(run("where").text()).isEqualTo("https://images.example.org\n");
    environment.put("INTARSIA_STORE", "/variable");
    assertThat(run("where").text()).isEqualTo("/variable\n");
    assertThat(run("where", "--store", "/option").text()).isEqualTo("/option\n");
    assertThat(run("where", "--host").text()).isEqualTo("/srv/a #1\n");
  }

  @Test
  void writingCommandsPrintTheStoreIfItDiffersFromTheHosts() throws IOException {
    String own = home + "/.intarsia";
    assertThat(run("init").err()).isEmpty();
    environment.put("INTARSIA_HOST_CONFIG", hostFile("/srv/images"));

    Run write = run("config", "gc.auto", "10%", "--json");

    assertThat(write.err()).contains("using the store " + own, "other.toml is /srv/images");
    assertThat(write.text()).contains("gc.auto").doesNotContain("using");
    assertThat(run("where").err()).isEqualTo(write.err());
    assertThat(run("list").err()).doesNotContain("using");
    assertThat(run("gc", "--store", own).err()).isEmpty();
    environment.put("INTARSIA_HOST_CONFIG", hostFile(own));
    assertThat(run("gc").err()).isEmpty();
  }

  private String hostFile(String store) throws IOException {
    write("other.toml", "store = '" + store + "'");
    return home + "/other.toml";
  }

  @ParameterizedTest
  @ValueSource(strings = {"stor = '/a'", "store = /a", "store = 'a'", "store='/a'\nstore='/b'"})
  void failsOnInvalidConfigurationInsteadOfFallingBack(String text) throws IOException {
    write("host.toml", text);

    Run run = run("init");

    assertThat(run.status()).isNotZero();
    assertThat(run.err()).contains("host.toml, line ");
    assertThat(home.resolve(".intarsia")).doesNotExist();
  }

  @Test
  void resolvesTheThreadLimitInOrderOfPrecedence() throws IOException {
    assertThat(ThreadLimit.of(environment)).isEqualTo(Integer.MAX_VALUE);
    write("host.toml", "\uFEFFthreads = 8  # comment\r\n");
    assertThat(ThreadLimit.of(environment)).isEqualTo(8);
    assertThat(run("where").text()).isEqualTo(home + "/.intarsia\n");
    write(".config/intarsia/config.toml", "store = '/a'\nthreads=0");
    assertThat(ThreadLimit.of(environment)).isEqualTo(Integer.MAX_VALUE);
    environment.put("INTARSIA_THREADS", "1");
    assertThat(run("where").text()).isEqualTo("/a\n");
    assertThat(Budget.threads()).isEqualTo(1);
    Budget.limitThreads(Integer.MAX_VALUE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"threads = many", "threads = -1", "threads 4", "threads=1\nthreads=2"})
  void rejectsAnInvalidThreadLimit(String text) throws IOException {
    write("host.toml", text);

    Run run = run("where", "--store", "/option");

    assertThat(run.status()).isNotZero();
    assertThat(run.err()).contains("host.toml, line ", "threads");
  }

  @Test
  void reportsSettingsInAnotherEncodingInsteadOfIgnoringThem() throws IOException {
    Files.writeString(home.resolve("host.toml"), "threads = 1", StandardCharsets.UTF_16);
    assertThat(run("where", "--store", "/option").err()).contains("host.toml is not UTF-8 text");
  }

  @ParameterizedTest
  @ValueSource(strings = {"host.toml", ".config"})
  void reportsABrokenSymlinkInsteadOfFallingBack(String link) throws IOException {
    Files.createSymbolicLink(home.resolve(link), home.resolve("unmounted/file"));

    assertThat(run("where").err()).contains(link + " is a broken symbolic link");
  }

  @Test
  void checkInReportsCreatingAStoreAndBackupCreatesNone() throws IOException {
    Path store = home.resolve("mnt/store");
    write("host.toml", "store = '" + store + "'");
    String disk = Files.write(home.resolve("disk"), new byte[4096]).toString();

    assertThat(run("backup", "--all", "--connect", "test:///default").err())
        .contains("no store in " + store);
    assertThat(run("checkin", disk, "disk").err()).contains("mnt does not exist");
    Files.createDirectory(home.resolve("mnt"));
    assertThat(run("checkin", disk, "disk").err()).contains("created a store in " + store);
    assertThat(run("checkin", disk, "disk").err()).doesNotContain("created");
    assertThat(run("push", "disk", home + "/a b").err())
        .contains("'intarsia --store \"" + home + "/a b\" init'");
  }

  @ParameterizedTest
  @CsvSource({
    "serve.sh,  '',   '',      /var/lib/intarsia",
    "serve.sh,  '',   /host,   /host",
    "serve.sh,  '',   unix:/s, /var/lib/intarsia",
    "serve.sh,  /own, /host,   /own",
    "node.sh,   '',   /tmp,    /etc/intarsia/cluster.toml",
    "node.sh,   '',   pom.xml, pom.xml",
    "node.sh,   /own, pom.xml, /own"
  })
  void servicesDefaultToTheHostsStore(String script, String own, String host, String used)
      throws Exception {
    write(
        "intarsia",
        "#!/bin/sh\n"
            + "case $1 in where) echo \"$HOST\";; serve|node) echo \"$INTARSIA_STORE\";; esac");
    assertThat(home.resolve("intarsia").toFile().setExecutable(true)).isTrue();
    ProcessBuilder shell = new ProcessBuilder("sh", "src/package/" + script, "start");
    shell.environment().clear();
    shell
        .environment()
        .putAll(Map.of("PATH", home + ":/usr/bin:/bin", "HOST", host, "INTARSIA_STORE", own));

    byte[] out = shell.redirectErrorStream(true).start().getInputStream().readAllBytes();

    assertThat(new String(out, StandardCharsets.UTF_8)).isEqualTo(used + "\n");
  }

  @ParameterizedTest
  @CsvSource({
    "--listen a:1,       --commit-every 15m --listen a:1",
    "--commit-every off, --commit-every off",
    "--commit-every=1h,  --commit-every=1h"
  })
  void theNodeServiceCommitsUnlessToldOtherwise(String options, String passed) throws Exception {
    write("intarsia", "#!/bin/sh\necho \"$*\"");
    assertThat(home.resolve("intarsia").toFile().setExecutable(true)).isTrue();
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-c", "sh src/package/node.sh start " + options);
    shell.environment().clear();
    shell
        .environment()
        .putAll(
            Map.of(
                "PATH",
                home + ":/usr/bin:/bin",
                "INTARSIA_STORE",
                "s",
                "INTARSIA_SOCKET_USER",
                "u"));

    byte[] out = shell.redirectErrorStream(true).start().getInputStream().readAllBytes();

    assertThat(new String(out, StandardCharsets.UTF_8))
        .endsWith("--socket-user u " + passed + "\n");
  }

  @ParameterizedTest
  @CsvSource({
    "gc every 6h, serve --schedule verify 5% daily 05:00 --schedule gc every 6h",
    "verify every 6h, serve --schedule verify every 6h"
  })
  void theServiceVerifiesASampleUnlessToldOtherwise(String schedule, String passed)
      throws Exception {
    write("intarsia", "#!/bin/sh\necho \"$*\"");
    assertThat(home.resolve("intarsia").toFile().setExecutable(true)).isTrue();
    ProcessBuilder shell = new ProcessBuilder("sh", "src/package/serve.sh", "--schedule", schedule);
    shell
        .environment()
        .putAll(Map.of("PATH", home + ":/usr/bin:/bin", "INTARSIA_STORE", home.toString()));

    assertThat(shell.start().inputReader(StandardCharsets.UTF_8).readAllLines())
        .containsExactly(passed);
  }
}
