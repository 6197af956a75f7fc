package io.intarsia.cli.patch;

import static io.intarsia.cli.patch.SimulatedOperations.BASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.catalog.AcceptedGaps;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.PatchOption;
import io.intarsia.cli.PageVisitor;
import io.intarsia.cli.Run;
import io.intarsia.command.notify.Alert;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.attempt.EvidenceCodec;
import io.intarsia.library.attempt.EvidenceLog;
import io.intarsia.library.attempt.PatchEvidence;
import io.intarsia.library.attempt.PatchEvidence.ChangedPackage;
import io.intarsia.library.attempt.PatchEvidence.KnownAdvisory;
import io.intarsia.library.attempt.RunSummaries;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.status.ImageOptions;
import io.intarsia.maintain.patch.Family;
import io.intarsia.maintain.patch.PatchOptions;
import io.intarsia.maintain.patch.PatchOutcome;
import io.intarsia.maintain.patch.PatchRun;
import io.intarsia.remote.client.RemoteLibrary;
import io.intarsia.remote.client.ServerAccess;
import io.intarsia.remote.client.ServerAddress;
import io.intarsia.server.alert.HealthCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the attempts and runs of {@code patch} leave behind, and who sees it. */
@Tag("slow")
class EvidenceTest {
  private static final Principal ANNA = new Principal("anna.test", Set.of(), false);
  private static final Principal READER = new Principal("bert.test", Set.of(), false);

  private final Path home;
  private final LocalServices library;
  private final SimulatedOperations world;

  EvidenceTest(@TempDir Path home) throws IOException {
    this.home = home;
    library = LocalServices.of(Libraries.create(home.resolve(".intarsia"), 64 << 10));
    world = new SimulatedOperations(library, home.resolve("disk"));
    world.download(false);
    world.repository.put(BASE, 1);
    library.setOwner(BASE, ANNA.name());
    library.changeAccess(BASE, List.of(new AccessGrant(READER.name(), AccessRight.READ)));
  }

  @AfterEach
  void close() throws IOException {
    library.close();
  }

  private String publish() {
    return BASE + " " + world.repository.merge(BASE, 1, Integer::sum);
  }

  private PatchOutcome patch(LibraryServices through, boolean keepsDefault) throws IOException {
    var test = new PatchOption(PatchOption.Kind.TEST, List.of("check"));
    var options =
        new PatchOptions(
            false,
            keepsDefault,
            false,
            true,
            ImageOptions.NONE.overriddenBy(List.of(test)),
            AcceptedGaps.NONE);
    return new PatchRun(
            through, new Family(through), world, options, InstantSource.system(), _ -> {})
        .run(List.of(BASE), 1)
        .getFirst();
  }

  private PatchOutcome patch() throws IOException {
    return patch(library, false);
  }

  private String run(String words) {
    return Run.good(home, words.split(" ", -1)).text();
  }

  private List<String> files(String directory) throws IOException {
    try (Stream<Path> files = Files.list(home.resolve(".intarsia").resolve(directory))) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  private PatchEvidence latest(LibraryServices through) throws IOException {
    String id = through.releases().attemptsWithEvidence(BASE).getFirst();
    return Objects.requireNonNull(through.releases().evidence(BASE, id));
  }

  @Test
  void lastsAsLongAsItsVersion() throws IOException {
    run("config undelete.days 7");
    publish();
    patch();
    patch();
    assertThat(run("show base --attempts")).contains("1 -> 2", "released", "current");
    assertThat(run("show base --attempt latest"))
        .contains("Setting up [base 2]", "output of check", "base@2 login:")
        .contains("counted by source package (--json lists them):\n  1 fixed (1 low)\n\n");
    assertThat(run("show base --attempt latest --json")).contains("\"base 2\"");

    publish();
    patch();
    run("remove base@2");
    assertThat(run("show base@2 --attempt latest")).doesNotContain("Setting up");
    run("gc");
    run("undelete base@2");
    assertThat(run("show base@2 --attempt latest")).contains("Setting up [base 2]");
    run("config undelete.days 0");
    run("remove base@2");
    run("gc");
    assertThat(files("service/evidence")).hasSize(1);
    run("verify");
  }

  /** Stores contain such files, so these bytes must never be changed. */
  @Test
  void readsTheFileOfFormat18() throws IOException {
    publish();
    patch();
    String id = library.releases().attemptsWithEvidence(BASE).getFirst();
    String text =
        """
        "H4sIAAAAAAAA/yWKwQ2DMAxFbVwyQCfoAhTBkSvqCtwRtkLUKEG1JSRmYkiCenpf7z8kUo2IHWJPSXYok3LkAsB6nD5NdwePNfgV/6KnI2wUc2mfrdjSlv/N29c3HNTQza+UTWq1+WdnRZLYmagJA7iYfUgDwAXqBxZPdwAAAA=="
        36487eee11a045c1\
        """;
    for (String folder : List.of("evidence", "copies-evidence")) {
      Files.writeString(home.resolve(".intarsia/service/" + folder + "/1-" + id + ".json"), text);
    }
    assertThat(latest(library))
        .isEqualTo(
            new PatchEvidence(
                List.of(
                    new ChangedPackage("ssl", "1", "2"),
                    new ChangedPackage("new", null, "1"),
                    new ChangedPackage("old", "1", null)),
                List.of(new KnownAdvisory("CVE-1", "ssl", "high", true)),
                List.of(new KnownAdvisory("CVE-2", "zip", "low", false)),
                List.of("/etc/ssl.dpkg-dist"),
                List.of(),
                List.of("a note"),
                new EvidenceLog("start", 300, "end"),
                EvidenceLog.of("tested"),
                EvidenceLog.of("login:")));
  }

  @Test
  void aFailureNamesItsLogAndOnlyTheLatestRemain() throws IOException {
    String reason = "";
    for (int night = 0; night < 7; night++) {
      world.uninstallable.add(publish());
      reason = Objects.requireNonNull(patch().reason());
    }
    assertThat(files("service/evidence")).hasSize(5);
    assertThat(patch().reason())
        .as("when the rejection is remembered")
        .isEqualTo("an earlier run has rejected this update: " + reason);
    Matcher command = Pattern.compile("for the log, run 'intarsia (.*)'").matcher(reason);
    assertThat(command.find()).as(reason).isTrue();
    assertThat(run(command.group(1))).contains("Setting up [base 8]", " remaining (");
  }

  @Test
  void aKilledRunKeepsTheLogOfTheVersionThatTheNextOneReleases() throws IOException {
    publish();
    world.meanwhile =
        _ -> {
          if (!library.releases().attemptsWithEvidence(BASE).isEmpty()) {
            throw new AssertionError("killed in the boot test");
          }
        };
    assertThatThrownBy(this::patch).hasMessage("killed in the boot test");
    world.meanwhile = _ -> {};
    patch();
    PatchAttempt killed = library.releases().attempts(BASE, 2).getLast();
    assertThat(run("show base --attempt " + killed.id())).contains("unfinished", "Setting up");
  }

  @Test
  void aWaitingCandidateIsRecordedAndAnnouncedOnce() throws IOException {
    publish();
    patch(library, true);
    List<PatchAttempt> attempts = library.releases().attempts(BASE, 10);
    patch(library, true);
    assertThat(library.releases().attempts(BASE, 10)).isEqualTo(attempts);
    assertThat(files("service/evidence")).hasSize(1);
    assertThat(library.patchSummaries(Instant.now()))
        .map(RunSummaries.Summary::candidates)
        .containsExactly(List.of(new ImageReference(BASE, 2)));
  }

  @Test
  void aLongLogIsCutAndReachesOnlyWritersThroughAServer() throws Exception {
    byte[] noise = new byte[4 << 20];
    new Random(1).nextBytes(noise);
    world.chatter =
        "<b>\033[2Jhttps://me:secret@mirror/\n"
            + Base64.getMimeEncoder(76, new byte[] {'\n'}).encodeToString(noise)
            + "\nthe end";
    publish();
    try (PageVisitor owner = new PageVisitor(library, ANNA);
        PageVisitor reader = new PageVisitor(library, READER);
        LibraryServices remote = connect(owner);
        LibraryServices refused = connect(reader)) {
      assertThat(patch(remote, false).result()).isEqualTo(PatchAttempt.Result.RELEASED);
      PatchEvidence evidence = latest(remote);
      String start = "Setting up [base 2]\n<b>https://...@mirror/\n";
      var log = evidence.output();
      assertThat(log.head()).startsWith(start);
      assertThat(log.tail()).endsWith("the end");
      assertThat(log.head().length() + log.cutBytes() + log.tail().length())
          .isEqualTo(start.length() + world.chatter.length() - world.chatter.indexOf('\n') - 1);
      assertThat(log.text()).contains("[" + log.cutBytes() + " bytes were cut here]");

      String id = remote.releases().attempts(BASE, 1).getFirst().id();
      String address = "/attempts/base/" + id;
      assertThat(owner.page("/attempts/base")).contains(address);
      assertThat(owner.page("/images/base/2")).contains(address);
      assertThat(owner.page(address))
          .contains("&lt;b&gt;https://", "output of check", "Fixed: 1, counted by source package");

      assertThat(reader.page("/attempts/base")).doesNotContain(id);
      assertThat(reader.get(address).statusCode()).isEqualTo(404);
      assertThat(refused.releases().attemptsWithEvidence(BASE)).isEmpty();
      assertThat(refused.releases().evidence(BASE, id)).isNull();
      byte[] encoded = EvidenceCodec.encode(evidence);
      assertThatThrownBy(() -> refused.releases().recordEvidence(BASE, id, encoded))
          .isInstanceOf(NotAllowedException.class);
      List<ImageReference> versions = List.of(new ImageReference(BASE, 2));
      assertThatThrownBy(() -> refused.releases().recordRun(1, versions, true))
          .isInstanceOf(NotAllowedException.class);
      assertThatThrownBy(() -> remote.releases().recordEvidence(BASE, id, new byte[100]))
          .isInstanceOf(IOException.class);
      assertThat(latest(remote)).isEqualTo(evidence);

      Instant later = Instant.now().plus(Duration.ofDays(9));
      refused.releases().recordTimer("other", null, List.of(BASE));
      assertThat(library.stoppedPatchTimers(later)).isEmpty();
      remote.releases().recordTimer("weekly", later.minus(Duration.ofDays(2)), List.of(BASE));
      assertThat(library.stoppedPatchTimers(later.minus(Duration.ofDays(2)))).isEmpty();
      assertThat(library.stoppedPatchTimers(later)).hasSize(1);
    }
  }

  private static LibraryServices connect(PageVisitor server) throws IOException {
    return RemoteLibrary.open(
        new ServerAccess(
            Objects.requireNonNull(ServerAddress.parse(server.url())),
            null,
            null,
            false,
            null,
            null,
            "ssh"));
  }

  private List<Alert> timerAlerts(Principal user, int days) throws IOException {
    try (LocalServices view = library.forUser(user)) {
      return HealthCheck.of(view, null, Instant.now().plus(Duration.ofDays(days))).alerts().stream()
          .filter(each -> each.kind() == Alert.Kind.PATCH_TIMER)
          .toList();
    }
  }

  @Test
  void onlyATimerIsMissed() throws IOException {
    String advisories = Files.createDirectory(home.resolve("advisories")).toString();
    String[] words = {"patch", BASE, "--no-boot", "--advisories", advisories};
    Run.at(home, words);
    assertThat(timerAlerts(ANNA, 3)).isEmpty();

    Run.in(Map.of("HOME", home.toString(), "TRIGGER_UNIT", "intarsia-patch.timer"), false, words);
    assertThat(timerAlerts(ANNA, 1)).isEmpty();
    assertThat(timerAlerts(ANNA, 3)).hasSize(1);
    assertThat(timerAlerts(READER, 3)).isEmpty();
    assertThat(timerAlerts(ANNA, 40)).isEmpty();
  }
}
