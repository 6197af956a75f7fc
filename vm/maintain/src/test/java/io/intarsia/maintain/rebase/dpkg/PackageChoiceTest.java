package io.intarsia.maintain.rebase.dpkg;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.maintain.rebase.StoredSystems;
import io.intarsia.maintain.rebase.dpkg.DpkgDatabase.Diversion;
import io.intarsia.maintain.rebase.packages.PackageChange;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which packages a rebase asks apt to install, upgrade, hold and remove. */
class PackageChoiceTest {
  @TempDir Path directory = Path.of("");

  private PackageChoice choice(String common, String ours, String theirs) throws Exception {
    try (StoredSystems systems = new StoredSystems(directory, common, ours, theirs)) {
      return PackageChoice.of(
          systems.commonFiles(), systems.ourFiles(), systems.theirFiles(), null);
    }
  }

  @Test
  void followsTheBaseInDpkgOrder() throws Exception {
    PackageChoice choice =
        choice(
            "package same 1; package old 1.9; package ahead 1; package beta 2",
            "package ahead 3",
            "package old 1.10; package ahead 2; package beta 2~rc1");
    assertThat(choice.estimatedChanges())
        .containsExactly(
            new PackageChange("beta", "2", "2~rc1", true), new PackageChange("old", "1.9", "1.10"));
    assertThat(choice.offered()).map(DpkgPackage::name).containsExactly("beta", "old");
    assertThat(choice.all()).filteredOn(choice::isSame).containsExactly("same");
    assertThat(choice.isEmpty()).isFalse();
  }

  @Test
  void installsOnlyWhatTheBaseInstalledManually() throws Exception {
    PackageChoice choice =
        choice(
            "package unwanted 1",
            "purge unwanted",
            "package tool 1; package library 1; automatic library");
    assertThat(choice.added()).containsExactly("tool");
    assertThat(choice.estimatedChanges()).containsExactly(new PackageChange("tool", null, "1"));
    assertThat(choice.offered())
        .as("available to apt as dependencies")
        .map(DpkgPackage::name)
        .containsExactlyInAnyOrder("tool", "library", "unwanted");
  }

  @Test
  void removesWhatTheBaseRemovedUnlessTheImageClaimedIt() throws Exception {
    PackageChoice choice =
        choice(
            """
            for name in gone dependency claimed held shared; do package $name 1; done
            automatic dependency; automatic claimed; automatic shared
            """,
            "manual claimed; package held 1 hold; package own 1; package extra 1; automatic extra",
            "purge gone; purge dependency; purge claimed; purge held");
    assertThat(choice.removed()).containsExactly("dependency", "gone");
    assertThat(choice.kept()).containsExactly("claimed", "held", "own", "shared");
    assertThat(choice.isEmpty()).isFalse();
  }

  @Test
  void onlyTheImagesOwnHoldsBlockUpgrades() throws Exception {
    PackageChoice choice =
        choice(
            "package pinned 1; package inherited 1 hold; package freed 1 hold; package fresh 1",
            "package pinned 1 hold; package freed 1",
            "package pinned 2; package inherited 2 hold; package fresh 1 hold");
    assertThat(choice.estimatedChanges()).containsExactly(new PackageChange("inherited", "1", "2"));
    assertThat(choice.released()).containsExactly("inherited");
    assertThat(choice.held()).containsExactly("fresh", "inherited");
  }

  @Test
  void releasesAHoldThatTheBaseReleased() throws Exception {
    PackageChoice choice = choice("package a 1 hold", "", "package a 1");
    assertThat(choice.released()).containsExactly("a");
    assertThat(choice.isEmpty()).isFalse();
  }

  @Test
  void distinguishesBuildsByFieldsAndChecksums() throws Exception {
    PackageChoice choice =
        choice(
            "for name in fields sums stripped; do package $name 1; put var/lib/dpkg/info/$name.md5sums a; done",
            "",
            """
            package fields 1 install 'Maintainer: other'
            put var/lib/dpkg/info/sums.md5sums b; rm var/lib/dpkg/info/stripped.md5sums
            """);
    assertThat(choice.changed(PackageChange.Kind.REINSTALLED)).containsExactly("fields", "sums");
  }

  @Test
  void skipsSuccessorsOfRemovedPackages() throws Exception {
    PackageChoice choice =
        choice(
            "for name in a b c d e; do package $name 1; done",
            "purge a; purge b; purge c; purge d",
            """
            purge a; package new-a 2 install 'Replaces: ancient, a (<< 2)'
            package b 2 install 'Depends: new-b'; package new-b 2 install 'Replaces: b (<< 2)'
            package unrelated 1 install 'Replaces: c (<< 0.1)'
            purge d; purge e; package both 2 install 'Replaces: d, e'
            """);
    assertThat(choice.added()).containsExactly("both", "unrelated");
  }

  @Test
  void copiesOnlyNewLocalDiversions() throws Exception {
    String divert =
        "divert() { printf '%s\\n' $1 $1.real $2 >>var/lib/dpkg/diversions; }; package a 1\n";
    PackageChoice choice =
        choice(
            divert + "divert /old :",
            "rm var/lib/dpkg/diversions; divert /both :",
            "divert /both :; divert /new :; divert /packaged a");
    assertThat(choice.diversions()).containsExactly(new Diversion("/new", "/new.real", ":"));
  }

  @Test
  void hasNothingToDoIfOnlyTheImageChanged() throws Exception {
    assertThat(choice("package a 1", "package a 2; package b 1", "").isEmpty()).isTrue();
  }
}
