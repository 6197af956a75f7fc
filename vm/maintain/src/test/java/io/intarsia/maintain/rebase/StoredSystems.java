package io.intarsia.maintain.rebase;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.maintain.rebase.boot.GeneratedFiles;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.merge.MergePlan;
import io.intarsia.maintain.rebase.merge.PackageFiles;
import io.intarsia.maintain.rebase.merge.TextMerge;
import io.intarsia.maintain.rebase.merge.ThreeTrees;
import io.intarsia.maintain.rebase.merge.TreeMerge;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** The three versions of a rebase, built with mke2fs. Needs neither root nor a mount. */
public final class StoredSystems implements AutoCloseable {
  /** The shell functions that the scripts can use. */
  private static final String FUNCTIONS =
      """
      # put PATH TEXT
      put() { mkdir -p "$(dirname "$1")"; printf '%b\\n' "$2" >"$1"; }
      # package NAME VERSION [SELECTION [FIELDS]]: installs or replaces a package with one program.
      package() {
        put "usr/bin/$1" "$2"
        put "var/lib/dpkg/info/$1.list" "/usr/bin/$1"
        put "../$side.status/$1" "Package: $1\\nStatus: ${3:-install} ok installed
      Architecture: all\\nVersion: $2\\n${4:+$4\\n}"
      }
      purge() { rm "usr/bin/$1" "var/lib/dpkg/info/$1.list" "../$side.status/$1"; }
      automatic() {
        put "../$side.automatic/$1" "Package: $1\\nArchitecture: all\\nAuto-Installed: 1\\n"
      }
      manual() { rm "../$side.automatic/$1"; }
      """;

  private static final String FINISH =
      """
      mkdir -p var/lib/dpkg var/lib/apt
      find ../$side.status -type f -exec cat {} + >var/lib/dpkg/status
      find ../$side.automatic -type f -exec cat {} + >var/lib/apt/extended_states
      mke2fs -q -F -t ext4 -O ^has_journal -d . ../$side.raw 2M
      # The ID of the user who runs the tests could be that of one of the system's accounts.
      [ "$(id -u)" = 0 ] ||
        find . -printf 'sif "/%P" uid 0\\nsif "/%P" gid 0\\n' | debugfs -w -f - ../$side.raw
      """;

  private final Library library;
  private final ThreeTrees trees;

  /**
   * Builds and stores the versions. Each shell script runs in the root directory of its version.
   *
   * @param common creates the common version
   * @param ours changes it into the image
   * @param theirs changes it into the new base
   */
  public StoredSystems(Path directory, String common, String ours, String theirs)
      throws IOException, InterruptedException {
    library = Libraries.create(directory.resolve("store"), 1 << 16);
    trees =
        ThreeTrees.open(
            library,
            store(directory, "common", common),
            store(directory, "ours", common + "\n" + ours),
            store(directory, "theirs", common + "\n" + theirs));
  }

  private ImageReference store(Path directory, String side, String script)
      throws IOException, InterruptedException {
    String start =
        "PATH=$PATH:/usr/sbin:/sbin side=$0; umask 022\n"
            + "mkdir $side $side.status $side.automatic; cd $side\n";
    Process shell =
        new ProcessBuilder("sh", "-euc", start + FUNCTIONS + script + "\n" + FINISH, side)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.waitFor()).as(output).isZero();
    library.checkIn(CheckInRequest.of(directory.resolve(side + ".raw"), side), Progress.none());
    return ImageReference.parse(side + "@1");
  }

  public ThreeTrees trees() {
    return trees;
  }

  public SystemFiles commonFiles() {
    return trees.commonFiles();
  }

  public SystemFiles ourFiles() {
    return trees.ourFiles();
  }

  public SystemFiles theirFiles() {
    return trees.theirFiles();
  }

  public MergePlan merge(boolean prefersTheirs) throws IOException {
    return merge(new GeneratedFiles(trees), prefersTheirs);
  }

  public MergePlan merge(GeneratedFiles generated, boolean prefersTheirs) throws IOException {
    PackageFiles packages = PackageManagers.upgrade(trees, null).files();
    MergePlan plan =
        generated.withoutFalseConflicts(new TreeMerge(trees, packages, prefersTheirs).run());
    return new TextMerge(trees).resolve(plan);
  }

  @Override
  public void close() throws IOException {
    try (library) {
      trees.close();
    }
  }
}
