package io.intarsia.cli.command.modify;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.cli.DiskScript;
import io.intarsia.cli.PageVisitor;
import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.rights.Principal;
import io.intarsia.live.LiveImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules by which a new version becomes the default, or a candidate. */
@Tag("slow")
class DefaultRuleTest {
  @TempDir Path home;
  private final Random random = new Random(1);
  private String team = "";

  @BeforeEach
  void createAnImage() throws IOException {
    checkIn(0, "web");
    team = home.resolve("team").toString();
  }

  private Run run(int status, String words) {
    return Run.expecting(status, home, words.split(" ", -1));
  }

  private Run checkIn(int status, String words) throws IOException {
    byte[] disk = new byte[1 << 16];
    random.nextBytes(disk);
    return run(status, "checkin " + Files.write(home.resolve("disk"), disk) + " " + words);
  }

  private Run writeAndCommit(int status, String words) throws IOException {
    try (Library library = Libraries.open(home.resolve(".intarsia"));
        LiveImages images = new LiveImages(library);
        WritableDisk disk = images.open("vm")) {
      byte[] data = new byte[8];
      random.nextBytes(data);
      disk.write(0, data, 0, data.length);
    }
    return run(status, "commit vm " + words);
  }

  /** The default version, and each candidate with its cause. */
  private String states(String words) {
    List<String> states = new ArrayList<>();
    for (var each : Run.json(home, ("versions " + words).split(" ", -1))) {
      if (each.get("default").asBoolean()) {
        states.add(each.get("version") + "*");
      } else if (!each.get("heldBack").isNull()) {
        states.add(each.get("version") + ":" + each.get("heldBack").get("cause").asString());
      }
    }
    return String.join(" ", states);
  }

  private void shareWithTeam() {
    run(0, "init --store " + team);
    run(0, "push web " + team);
  }

  @ParameterizedTest
  @ValueSource(strings = {"web", "web@1"})
  void aCommitThatLacksALaterReleaseStaysACandidate(String cloned) throws Exception {
    run(0, "clone " + cloned + " vm");
    checkIn(0, "web");
    assertThat(writeAndCommit(1, "web").err()).contains("rebase web@3 --onto web", "--replace");
    writeAndCommit(1, "web");
    writeAndCommit(0, "web --keep-default");
    assertThat(states("web")).isEqualTo("2* 3:outdated 4:outdated 5:kept-outdated");
    assertThat(run(0, "versions web").text()).contains("outdated");
    try (Library library = Libraries.open(home.resolve(".intarsia"));
        PageVisitor visitor =
            new PageVisitor(library, new Principal("anna.test", Set.of(), true))) {
      assertThat(visitor.text("/images/web/3")).contains("because it lacks the changes of web@2");
      assertThat(VersionSummary.awaitingApproval(library.versions("web"))).isEmpty();
    }
  }

  @Test
  void replaceReleasesACommitThatWasRefused() throws IOException {
    run(0, "clone web vm");
    checkIn(0, "web");
    writeAndCommit(1, "web");
    run(0, "commit vm web --replace");
    run(0, "commit vm web --replace");
    assertThat(states("web")).isEqualTo("3:outdated 4*");
    writeAndCommit(0, "web");
  }

  @Test
  void repeatedCommitsAreReleasedUntilSomethingElseIs() throws IOException {
    run(0, "clone web vm");
    writeAndCommit(0, "web");
    writeAndCommit(0, "mine");
    writeAndCommit(0, "web");
    checkIn(0, "web");
    writeAndCommit(0, "mine");
    writeAndCommit(1, "web");
    assertThat(states("web")).isEqualTo("4* 5:outdated");
  }

  @Test
  void aCommitIsOutdatedEvenIfItsBackingVersionWasRemoved() throws IOException {
    run(0, "clone web vm");
    checkIn(0, "web");
    run(0, "remove web@1");
    writeAndCommit(1, "web");
    writeAndCommit(1, "web");
  }

  @Test
  void aCheckInIsJudgedOnlyByTheParentThatItNames() throws IOException {
    checkIn(0, "base");
    checkIn(0, "web --derived-from base");
    checkIn(1, "web --derived-from web@1");
    checkIn(0, "web --derived-from web");
    checkIn(0, "web --derived-from web@1 --replace");
    checkIn(0, "web --keep-default");
    checkIn(0, "web");
    assertThat(states("web")).isEqualTo("3:outdated 5* 6:keep-default 7:pinned");
  }

  @Test
  void aPushIsJudgedByTheHistoryOfTheDestination() throws IOException {
    shareWithTeam();
    checkIn(0, "web --derived-from web");
    checkIn(0, "web --store " + team);
    run(1, "push web " + team);
    run(1, "push web " + team);
    assertThat(states("web --store " + team).split(" ", -1)).containsOnly("2*", "3:outdated");
    run(0, "push web --replace " + team);
    assertThat(states("web --store " + team)).isEqualTo("3*");
  }

  @Test
  void freshBuildsAndCopiesAreNotJudged() throws IOException {
    shareWithTeam();
    checkIn(0, "web --store " + team);
    checkIn(0, "web");
    checkIn(0, "web --derived-from web");
    run(0, "push web " + team);
    checkIn(0, "web --store " + team);
    checkIn(0, "web --derived-from web");
    run(0, "push --all " + team);
    assertThat(states("web --store " + team)).doesNotContain(":");
  }

  @Test
  void aChoiceAtTheSourceHoldsAtTheDestination() throws IOException {
    checkIn(0, "web");
    shareWithTeam();
    run(0, "push web@1 " + team);
    checkIn(0, "web --derived-from web@1 --replace");
    run(0, "push web " + team);
    assertThat(states("web --store " + team)).isEqualTo("3*");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFileWithoutAStructureDoesNotReplaceASystem(boolean isRemote) throws IOException {
    DiskScript.run(home, "truncate -s 4M system && mke2fs -q system");
    run(0, "checkin " + home.resolve("system") + " web");
    String junk = Files.writeString(home.resolve("junk"), "{\"message\":\"401\"}").toString();
    String socket = home.resolve("socket").toString();
    String checkIn = "checkin " + junk + " web" + (isRemote ? " --store unix:" + socket : "");
    Runnable client =
        () -> {
          assertThat(run(1, checkIn).err()).contains("web@3 was not made the default");
          run(1, checkIn + " --format raw --derived-from web@1");
          run(0, checkIn + " --format raw");
        };
    Run.serving(home, client, "serve", "--socket", socket);
    assertThat(states("web")).isEqualTo("3:unknown-disk 4:outdated 5*");
  }
}
