package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.cli.PageVisitor;
import io.intarsia.cli.Run;
import io.intarsia.command.CommandRuns;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.maintenance.GcResult;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.Principal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The results of jobs and of runs from the command line, as the pages show them. */
class JobPagesTest {
  @TempDir Path home;
  private LocalServices library;
  private PageVisitor root;

  @BeforeEach
  void start() throws IOException {
    library = LocalServices.of(Libraries.create(home.resolve(".intarsia"), 1 << 16));
    byte[] disk = new byte[1 << 18];
    new Random(1).nextBytes(disk);
    library.checkIn(
        CheckInRequest.of(Files.write(home.resolve("disk"), disk), "web"), Progress.none());
    root = new PageVisitor(library, new Principal("root.test"));
  }

  @AfterEach
  void stop() throws IOException {
    root.close();
    library.close();
  }

  private CommandRuns runs() throws IOException {
    return CommandRuns.read(LocalServices.of(library).serviceFiles());
  }

  @Test
  void listsCommandLineRunsOnceAndShowsThemAsTheLastRun() throws Exception {
    Run.good(home, "gc", "--dry-run");
    Run.good(home, "verify", "web");
    assertThat(root.text("/store")).doesNotContain("no damage in", "freed 0");
    Run.good(home, "gc");
    Run.good(home, "verify", "--quick");
    assertThat(root.text("/store")).contains("freed 0", "no damage in the part examined");
    root.ended(root.post("/store/gc", "key=1"));
    assertThat(runs().runs()).map(CommandRuns.Run::kind).containsExactly("verify", "gc", "verify");
    assertThat(root.text("/jobs"))
        .contains("verify of web@1 done no damage in 2", "(command line)");
    try (PageVisitor anna = new PageVisitor(library, new Principal("anna.test", Set.of(), false))) {
      assertThat(anna.text("/jobs")).contains("no running or recent jobs");
    }
  }

  @Test
  void aServerRecordsTheRunsOfItsClients() throws Exception {
    Run.good(home, "--store", root.url(), "gc", "--dry-run");
    Run.good(home, "--store", root.url(), "gc");
    Run.good(home, "--store", root.url(), "verify", "web");
    assertThat(runs().runs())
        .map(run -> run.kind() + " " + run.object() + " " + run.user())
        .containsExactly("gc  root.test", "verify web@1 root.test");
  }

  @Test
  void showsAFailedVerificationWithTheDamagedVersions() throws Exception {
    try (Stream<Path> files = Files.walk(home.resolve(".intarsia/packs"))) {
      for (Path pack : files.filter(each -> each.toFile().length() > 1 << 18).toList()) {
        byte[] bytes = Files.readAllBytes(pack);
        bytes[bytes.length / 2]++;
        Files.delete(pack);
        Files.write(pack, bytes);
      }
    }
    assertThat(root.ended(root.post("/store/verify", "key=1")))
        .containsPattern("failed \\d+ items? damaged")
        .contains("web@1")
        .doesNotContain("{");
    Run.at(home, "verify");
    assertThat(root.text("/jobs"))
        .containsPattern("failed \\d+ items? damaged[^(]*\\(command line");
  }

  @Test
  void theHistoryIsBoundedAndKeepsFailures() throws Exception {
    assertThatThrownBy(() ->
            CommandRuns.record(
                library,
                "verify",
                "",
                () -> {
                  throw new IOException("<b>broken");
                }))
        .hasMessage("<b>broken");
    for (int i = 0; i < 32; i++) {
      CommandRuns.record(library, "gc", "", () -> new GcResult(0, 0, 0, 0, false, 0, 0));
    }
    assertThat(runs().runs()).hasSize(31);
    assertThat(root.page("/jobs")).contains("&lt;b&gt;broken");
  }

  @Test
  void toleratesAnUnwritableHistory() throws Exception {
    Files.createDirectories(home.resolve(".intarsia/service/runs.json/obstacle"));
    Run.good(home, "gc");
    assertThat(root.text("/jobs")).contains("no running or recent jobs");
  }
}
