package io.intarsia.maintain.rebase.rpm;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.maintain.rebase.merge.Conflict;
import io.intarsia.maintain.rebase.merge.MergeApplier;
import io.intarsia.maintain.rebase.merge.MergePlan;
import io.intarsia.maintain.rebase.merge.PackageFiles;
import io.intarsia.maintain.rebase.merge.ThreeTrees;
import io.intarsia.maintain.rebase.packages.PackageChange;
import io.intarsia.maintain.rebase.packages.PackageDirectory;
import io.intarsia.maintain.rebase.packages.PackageFailure;
import io.intarsia.maintain.rebase.packages.PackageMerges;
import io.intarsia.maintain.rebase.packages.PackageUpgrade;
import io.intarsia.maintain.rebase.packages.UpgradeOptions;
import io.intarsia.maintain.system.OpenSystem;
import io.intarsia.packages.rpm.RpmFile;
import io.intarsia.packages.rpm.RpmPackage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Upgrades a mounted RPM system from the new base's rebuilt packages. */
public final class RpmUpgrade implements PackageUpgrade {
  private static final List<String> SCRIPTS =
      List.of(
          "restore.sh", "rpm-boot.sh", "dnf-transaction.py", "yum-transaction.py", "zypper-rpm.sh");

  private final String image;
  private final RpmChoice choice;
  private final RpmFiles files;
  private final RpmFrontEnd frontEnd;
  private final List<String> warnings = new ArrayList<>();

  public RpmUpgrade(
      ThreeTrees trees,
      RpmSystem ours,
      RpmFrontEnd frontEnd,
      Conflict.@Nullable Resolution preference)
      throws IOException {
    RpmSystem common = RpmSystem.read(trees.commonFiles(), trees.common());
    RpmSystem theirs = RpmSystem.read(trees.theirFiles(), trees.theirs());
    if (theirs.packages().isEmpty() && !common.packages().isEmpty()) {
      throw new LibraryException(
          trees.theirs() + " has no RPM database, so its packages cannot be merged");
    }
    this.image = trees.ours().name();
    this.choice = new RpmChoice(common, ours, theirs, preference);
    this.files = new RpmFiles(choice);
    this.frontEnd = frontEnd;
  }

  @Override
  public PackageFiles files() {
    return files;
  }

  @Override
  public PackageMerges merges() {
    return choice.merges();
  }

  @Override
  public List<PackageChange> run(
      OpenSystem mounted, MergePlan merged, UpgradeOptions options, Progress progress)
      throws IOException {
    if (choice.isEmpty()) {
      return List.of();
    }
    try (PackageDirectory directory = new PackageDirectory(mounted, options, RpmUpgrade.class)) {
      progress.begin("repacking the base image's packages", -1);
      List<RpmArchive> archives = prepare(directory);
      progress.end();
      requireBootLoader(archives, mounted);
      if (options.online()) {
        directory.downloads().takeLists("");
      }
      String program = frontEnd.name().toLowerCase(Locale.ROOT);
      List<String> arguments = List.of(program, excludesDocumentation() ? "nodocs" : "docs");
      if (directory.run("rpm.sh", arguments, progress) != 0) {
        throw new PackageFailure(image, program, mounted::hasMounted)
            .explain(program + " could not install the base image's packages", directory.errors());
      }
      List<PackageChange> changes = changes(directory.output(), options);
      if (!options.dryRun()) {
        archives.removeIf(each -> !choice.isInstalledBy(changes, each.pkg()));
        finish(archives, mounted, merged, progress);
      }
      return changes;
    }
  }

  private List<RpmArchive> prepare(PackageDirectory directory) throws IOException {
    List<RpmArchive> archives = new ArrayList<>();
    for (RpmPackage each : choice.offered()) {
      archives.add(RpmArchive.write(choice.theirs(), each, directory, archives.size() + ".rpm"));
    }
    RpmRepository.writeIndex(directory, archives);
    directory.writeLines("installed", choice.ours().packages().keySet());
    directory.writeLines("wanted", choice.wanted().stream().map(RpmUpgrade::fields).toList());
    directory.writeLines("dropped", choice.dropped().stream().map(this::withSuccessor).toList());
    List<RpmPackage> keys = choice.newKeys();
    for (int i = 0; i < keys.size(); i++) {
      directory.write(i + ".key", keys.get(i).description());
    }
    for (String script : SCRIPTS) {
      directory.add(script);
    }
    return archives;
  }

  /** A boot file that cannot be found in the base must not be removed from the image. */
  private void requireBootLoader(List<RpmArchive> archives, OpenSystem mounted) throws IOException {
    RpmSystem theirs = choice.theirs();
    for (RpmArchive archive : archives) {
      for (RpmFile file : archive.altered()) {
        if (file.path().matches("(?s)/(boot|efi)/.*")
            && theirs.files().find(theirs.locate(file)) == null
            && mounted.files().isFile(file.path())) {
          throw new LibraryException(
              "cannot upgrade "
                  + archive.pkg().name()
                  + ", because "
                  + file.path()
                  + " is not on the file systems in the base image's /etc/fstab; install that"
                  + " version in the image with 'edit --chroot' first");
        }
      }
    }
  }

  private static String fields(RpmPackage pkg) {
    return pkg.name() + " " + pkg.architecture() + " " + pkg.version();
  }

  private String withSuccessor(RpmPackage pkg) {
    RpmPackage successor = choice.successor(pkg);
    return fields(pkg) + (successor == null ? "" : " " + successor.nevra());
  }

  /** Whether the base installed the offered packages without their documentation. */
  private boolean excludesDocumentation() throws IOException {
    boolean isExcluded = false;
    for (RpmPackage each : choice.offered()) {
      for (RpmFile file : each.files()) {
        if (file.isDocumentation() && file.isRegular() && !file.isGhost()) {
          if (!file.wasExcluded()) {
            return false;
          }
          isExcluded = true;
        }
      }
    }
    return isExcluded;
  }

  /** Compares the two listings that the script prints. */
  private List<PackageChange> changes(String output, UpgradeOptions options) throws IOException {
    int separator = output.indexOf("\n\n");
    RpmListing before = RpmListing.parse(output.substring(0, separator + 1), choice);
    RpmListing after = RpmListing.parse(output.substring(separator + 1), choice);
    List<PackageChange> changes = before.changesTo(after, choice);
    List<String> lost =
        changes.stream()
            .filter(choice::isUnwantedRemoval)
            .map(each -> each.name() + (choice.isInstallOnly(each.name()) ? " " + each.from() : ""))
            .toList();
    if (!lost.isEmpty() && !options.allowsRemovals()) {
      throw PackageUpgrade.unwantedRemovals(lost);
    }
    return changes;
  }

  private void finish(
      List<RpmArchive> installed, OpenSystem mounted, MergePlan merged, Progress progress)
      throws IOException {
    RpmCorrections corrections = new RpmCorrections(choice, files, merged);
    RpmKernels kernels = new RpmKernels();
    for (RpmArchive each : installed) {
      corrections.add(each);
      each.pkg().files().forEach(file -> kernels.notice(file.path()));
    }
    corrections.undoRepeatedAppends(mounted.files());
    new MergeApplier(choice.theirs().files()).run(corrections.plan(), mounted.files(), progress);
    kernels.requireBootFiles(choice.theirs().files(), InstalledFiles.of(mounted.files()));
    warnings.addAll(corrections.warnings());
  }

  @Override
  public List<String> keptBack(List<PackageChange> changes) {
    return choice.wanted().stream()
        .filter(each -> !choice.isInstalledBy(changes, each))
        .map(RpmPackage::name)
        .distinct()
        .toList();
  }

  @Override
  public boolean needsNoUpdate(String name) throws IOException {
    return choice.hasLock(name) || choice.hasNewerKernel(name);
  }

  @Override
  public List<String> warnings(List<PackageChange> changes) {
    return List.copyOf(warnings);
  }
}
