package io.intarsia.maintain.rebase.merge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.rebase.StoredSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The three-way merge of file trees that a rebase plans. */
@Tag("slow")
class TreeMergeTest {
  /** {@code configured NAME VERSION [DEFAULT]} installs a package with a configuration file. */
  private static final String CONFIGURED =
      """
      configured() {
        put etc/$1 "default ${3:-$2}"
        package $1 $2 install "Conffiles:\\n /etc/$1 $(md5sum <etc/$1 | cut -c -32)"
        echo /etc/$1 >>var/lib/dpkg/info/$1.list
      }
      """;

  @TempDir Path directory = Path.of("");

  private MergePlan merge(String common, String ours, String theirs) throws Exception {
    try (StoredSystems systems = new StoredSystems(directory, common, ours, theirs)) {
      return systems.merge(false);
    }
  }

  private static List<String> paths(List<? extends Change> changes) {
    return changes.stream().map(Change::path).toList();
  }

  @Test
  void appliesWhatOnlyTheBaseChanged() throws Exception {
    MergePlan plan =
        merge(
            "for name in content mode time ours both gone old/file; do put srv/$name 1; done",
            "put srv/ours 2; put srv/both 2; put srv/own 1",
            """
            put srv/content 22; put srv/both 2; put srv/new 1; rm -r srv/gone srv/old
            chmod 600 srv/mode; touch -d @1000 srv/time
            """);
    assertThat(paths(plan.changes())).containsExactly("/srv/content", "/srv/mode", "/srv/new");
    assertThat(((Change.Copy) plan.changes().getFirst()).entry().size()).isEqualTo(3);
    assertThat(paths(plan.removals())).containsExactly("/srv/gone", "/srv/old/file", "/srv/old");
    assertThat(plan.conflicts()).isEmpty();
  }

  @Test
  void reportsConflictsAndTakesTheBasesSideOnlyOnRequest() throws Exception {
    try (StoredSystems systems =
        new StoredSystems(
            directory,
            "put changed 1; put deleted 1",
            "put changed 2; put deleted 2; put added 2",
            "put changed 3; rm deleted; put added 3")) {
      MergePlan kept = systems.merge(false);
      assertThat(kept.conflicts())
          .map(PathConflict::path)
          .containsExactly("/added", "/changed", "/deleted");
      assertThat(kept.conflicts()).map(PathConflict::winner).containsOnlyNulls();
      assertThat(kept.changes()).isEmpty();
      assertThat(kept.removals()).isEmpty();

      MergePlan taken = systems.merge(true);
      assertThat(taken.conflicts())
          .hasSize(3)
          .allMatch(clash -> clash.winner() == Conflict.Resolution.THEIRS);
      assertThat(paths(taken.changes())).containsExactly("/added", "/changed");
      assertThat(paths(taken.removals())).containsExactly("/deleted");
    }
  }

  @Test
  void mergesSeparateLinesAndKeepsTheChangedPermissions() throws Exception {
    try (StoredSystems systems =
        new StoredSystems(
            directory,
            CONFIGURED + "configured a 1 'x\\n\\ny'; cp etc/a etc/b",
            "sed -i s/x/X/ etc/a etc/b; chmod 600 etc/a",
            "configured a 2 'x\\n\\nY'; cp etc/a etc/b; chmod 640 etc/b")) {
      for (MergePlan plan : List.of(systems.merge(false), systems.merge(true))) {
        assertThat(plan.conflicts()).isEmpty();
        assertThat(plan.changes())
            .map(Change.Write.class::cast)
            .map(each -> "%s %o %s".formatted(each.path(), each.attributes().mode(), each.text()))
            .containsExactly("/etc/a 600 default X\n\nY\n", "/etc/b 640 default X\n\nY\n");
      }
    }
  }

  @Test
  void doesNotMergeLinesWhereThatIsUnsafe() throws Exception {
    MergePlan plan =
        merge(
            """
            all='binary large linked modes var/lib/state'
            for name in $all; do put $name 'x\\n\\ny'; done
            truncate -s +1 binary; seq 170000 >>large; put etc/default/grub A=1
            """,
            "sed -i s/x/X/ $all; ln linked other; chmod 600 modes; sed -i 1iB=1 etc/default/grub",
            "sed -i s/y/Y/ $all; chmod 640 modes; echo B=2 >>etc/default/grub");
    assertThat(plan.changes()).isEmpty();
    assertThat(plan.conflicts())
        .map(PathConflict::path)
        .containsExactly(
            "/binary", "/etc/default/grub", "/large", "/linked", "/modes", "/var/lib/state");
  }

  @Test
  void keepsTheImagesIdentityAndCaches() throws Exception {
    MergePlan plan =
        merge(
            "put etc/machine-id 1; put var/log/syslog 1; put var/cache/index 1",
            "put var/cache/index 2",
            "put etc/machine-id 3; rm var/log/syslog; put var/cache/index 3");
    assertThat(plan).isEqualTo(new MergePlan(List.of(), List.of(), List.of()));
  }

  @Test
  void replacesADirectoryWithAFileOnlyIfUnchangedInTheImage() throws Exception {
    MergePlan plan =
        merge(
            "put unused/file 1; put used/file 1; put grown 1",
            "put used/own 1",
            "rm -r unused used grown; put unused 2; put used 2; put grown/file 2");
    assertThat(paths(plan.removals())).containsExactly("/grown", "/unused/file", "/unused");
    assertThat(paths(plan.changes())).containsExactly("/grown", "/grown/file", "/unused");
    assertThat(plan.conflicts()).containsExactly(new PathConflict("/used", Set.of(), null));
  }

  @ParameterizedTest
  @CsvSource({
    "/data/opt /opt, data/opt, /opt/file",
    "/opt /data/opt, opt, /opt/file",
    "/data/opt /var/lib/app, data/opt, /var/lib/app/file"
  })
  void mergesABoundDirectoryOnce(String bind, String stored, String merged) throws Exception {
    String put = "put " + stored + "/file ";
    MergePlan plan =
        merge(
            "mkdir -p data/opt opt var/lib/app; put etc/fstab '" + bind + " none bind'; " + put + 1,
            "",
            put + 2);
    assertThat(paths(plan.changes())).containsExactly(merged);
  }

  @Test
  void mergesIntoADirectoryThatOnlyTheImageHasMovedAndBound() throws Exception {
    MergePlan plan =
        merge(
            "put opt/file 1",
            "mkdir data; mv opt data; mkdir opt; put etc/fstab '/data/opt /opt none bind'",
            "put opt/file 2");
    assertThat(paths(plan.changes())).containsExactly("/opt/file");
    assertThat(plan.conflicts()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "true, put etc/fstab \"$bind\", binds /data to /opt",
    "put etc/fstab \"$bind\", rm etc/fstab, no longer binds /data to /opt"
  })
  void refusesAChangeOfBindMountsThatWouldHideFiles(String common, String theirs, String reason) {
    String start = "mkdir data opt; bind='/data /opt none bind'; ";
    assertThatThrownBy(() -> merge(start + common, "put opt/own 1", theirs))
        .hasMessageContaining("theirs@1 " + reason);
  }

  @Test
  void recreatesRemovedDirectoriesForNewFiles() throws Exception {
    MergePlan plan = merge("put a/b/old 1", "rm -r a", "put a/b/new 1");
    assertThat(paths(plan.changes())).containsExactly("/a", "/a/b", "/a/b/new");
    assertThat(plan.conflicts()).isEmpty();
  }

  @Test
  void mergesAccountsByRecordAndRenumbersCollisions() throws Exception {
    MergePlan plan =
        merge(
            "put etc/passwd root:x:0:0::/:",
            "echo anna:x:1000:0::/: >>etc/passwd",
            "echo bert:x:1000:0::/: >>etc/passwd");
    assertThat(paths(plan.changes())).containsExactly("/etc/passwd");
    assertThat(((Change.Write) plan.changes().getFirst()).text().lines())
        .containsExactlyInAnyOrder("root:x:0:0::/:", "anna:x:1000:0::/:", "bert:x:1001:0::/:");
    assertThat(plan.conflicts()).isEmpty();
  }

  @Test
  void keepsAServiceAccountThatANewBuildLacksAndDoesNotReuseItsId() throws Exception {
    MergePlan plan =
        merge(
            "put etc/passwd 'old:x:100:0::/:/bin/false\\npacker:x:900:0::/home/packer:/bin/sh'",
            "",
            "put etc/passwd new:x:100:0::/:/bin/false");

    assertThat(((Change.Write) plan.changes().getFirst()).text().lines())
        .containsExactly("old:x:100:0::/:/bin/false", "new:x:101:0::/:/bin/false");
  }

  @Test
  void keepsALoginAccountThatTheImageHasUsed() throws Exception {
    MergePlan plan =
        merge(
            "put etc/passwd debian:x:1000:0::/home/debian:; put etc/subuid debian:100000:10",
            "put home/debian/key 1",
            "put etc/passwd admin:x:1000:0::/home/admin:; put etc/subuid admin:100000:10");

    assertThat(plan.changes())
        .map(each -> ((Change.Write) each).text())
        .containsExactly(
            "debian:x:1000:0::/home/debian:\nadmin:x:1001:0::/home/admin:\n",
            "debian:100000:10\nadmin:100010:10\n");
  }

  @Test
  void ignoresNumbersAndNamesThatDifferOnlyBecauseOfANewBuild() throws Exception {
    MergePlan plan =
        merge(
            """
            build() {
              put etc/passwd log:x:$1:0::/:; put etc/hostname $2
              put etc/fstab "/dev/vda / auto subvolid=$1\\ntmpfs /log tmpfs uid=$1"
              put etc/default/grub "GRUB_CMDLINE_LINUX='resume_offset=$1'"
              put etc/postfix/main.cf "myhostname = $2\\nsyslog_facility = mail"
            }
            build 256 first
            """,
            "",
            "build 257 mail");

    assertThat(plan).isEqualTo(new MergePlan(List.of(), List.of(), List.of()));
  }

  @Test
  void takesTheBasesNewEditOfAConfigurationFileThatOnlyBasesHaveEdited() throws Exception {
    MergePlan plan =
        merge(
            CONFIGURED + "configured a 1; put etc/a first", "", "configured a 2; put etc/a second");

    assertThat(paths(plan.changes())).containsExactly("/etc/a");
    assertThat(plan.conflicts()).isEmpty();
  }

  @Test
  void leavesUpgradedPackagesToDpkg() throws Exception {
    MergePlan plan =
        merge(
            "package upgraded 1; package patched 1",
            "",
            "package upgraded 2; put usr/bin/patched edited");
    assertThat(paths(plan.changes())).containsExactly("/usr/bin/patched");
    assertThat(plan.removals()).isEmpty();
    assertThat(plan.conflicts()).isEmpty();
  }

  @Test
  void reportsAConfigurationConflictOnlyIfBothSidesChangedTheFile() throws Exception {
    MergePlan plan =
        merge(
            CONFIGURED + "configured edited 1; configured untouched 1",
            "put etc/edited own",
            "configured edited 2; configured untouched 2");
    assertThat(plan.conflicts()).map(PathConflict::path).containsExactly("/etc/edited");
    assertThat(plan.changes()).isEmpty();
  }

  @Test
  void mergesTheBasesEditsToPackagesThatTheImageDowngraded() throws Exception {
    MergePlan plan =
        merge(
            CONFIGURED + "for name in both base neither; do configured $name 2; done",
            "configured both 1; configured base 1 2; configured neither 1",
            "put etc/both edited; put etc/base edited; configured neither 3");
    assertThat(plan.conflicts()).map(PathConflict::path).containsExactly("/etc/both");
    assertThat(paths(plan.changes())).containsExactly("/etc/base");
  }

  @ParameterizedTest
  @CsvSource({"true, 5", "put var/lib/snapd/state.json booted, 0"})
  void takesAllOfTheBasesSnapsOrNone(String ours, int changes) throws Exception {
    String snap =
        """
        snap() {
          rm -rf var/lib/snapd etc/systemd/system/snap-* etc/systemd/system/a.wants/*
          put var/lib/snapd/state.json $1; put var/lib/snapd/snaps/core_$1.snap $1
          put etc/systemd/system/snap-core-$1.mount $1; put etc/systemd/system/a.wants/snap-core-$1.mount $1
          put snap/core/current $1
        }
        snap 100
        """;
    MergePlan plan = merge(snap, ours, "snap 200");
    assertThat(plan.changes()).hasSize(changes);
    assertThat(plan.removals()).hasSize(changes == 0 ? 0 : 3);
    assertThat(plan.conflicts()).isEmpty();
  }

  @Test
  void refusesRpmDatabasesThatBothSidesChanged() {
    String put = "put var/lib/rpm/rpmdb.sqlite ";
    assertThatThrownBy(() -> merge(put + 1, put + 2, put + 3))
        .isInstanceOf(LibraryException.class)
        .hasMessageContaining("/var/lib/rpm/rpmdb.sqlite");
  }
}
