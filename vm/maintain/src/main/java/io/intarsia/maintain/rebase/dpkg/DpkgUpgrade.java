package io.intarsia.maintain.rebase.dpkg;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.cache.Downloads;
import io.intarsia.maintain.rebase.dpkg.DpkgDatabase.Diversion;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.merge.Change;
import io.intarsia.maintain.rebase.merge.Conflict;
import io.intarsia.maintain.rebase.merge.MergePlan;
import io.intarsia.maintain.rebase.merge.PackageFiles;
import io.intarsia.maintain.rebase.merge.ThreeTrees;
import io.intarsia.maintain.rebase.packages.PackageChange;
import io.intarsia.maintain.rebase.packages.PackageChange.Kind;
import io.intarsia.maintain.rebase.packages.PackageDirectory;
import io.intarsia.maintain.rebase.packages.PackageFailure;
import io.intarsia.maintain.rebase.packages.PackageMerges;
import io.intarsia.maintain.rebase.packages.PackageUpgrade;
import io.intarsia.maintain.rebase.packages.UpgradeOptions;
import io.intarsia.maintain.system.BadChangeException;
import io.intarsia.maintain.system.OpenSystem;
import io.intarsia.packages.VersionOrder;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs apt in a mounted system to upgrade it from an archive of the new base's packages. */
public final class DpkgUpgrade implements PackageUpgrade {
  private static final int STATUS_UNWANTED_REMOVALS = 3;
  private static final int STATUS_NO_LISTS = 4;
  private static final int STATUS_CONFLICT = 5;
  private static final int STATUS_NEEDS_SOURCES = 6;
  private static final int MAX_LIST_BYTES = 64 << 20;

  /** A line of apt's plan: what it does, the package, its old version, and the new one. */
  private static final Pattern STEP =
      Pattern.compile("(Inst|Remv|Purg) (\\S+)(?: \\[([^]]*)])?(?: \\((\\S+).*)?.*");

  /** A kernel's package, and its release without the flavor. */
  private static final Pattern KERNEL =
      Pattern.compile("linux-image-(?:unsigned-)?(\\d[^-]*(?:-\\d[^-]*)?)");

  private final PackageChoice choice;
  private final ThreeTrees trees;
  private final SystemFiles theirs;

  public DpkgUpgrade(ThreeTrees trees, Conflict.@Nullable Resolution preference)
      throws IOException {
    this.choice =
        PackageChoice.of(trees.commonFiles(), trees.ourFiles(), trees.theirFiles(), preference);
    this.trees = trees;
    this.theirs = trees.theirFiles();
  }

  @Override
  public PackageFiles files() throws IOException {
    return new DpkgFiles(choice, trees.ourFiles(), theirs);
  }

  @Override
  public PackageMerges merges() {
    return choice.merges();
  }

  @Override
  public List<String> keptBack(List<PackageChange> changes) {
    Set<String> skipped = new TreeSet<>(choice.added());
    skipped.addAll(choice.replaced());
    changes.forEach(each -> skipped.remove(each.name()));
    return List.copyOf(skipped);
  }

  @Override
  public List<String> warnings(List<PackageChange> changes) throws IOException {
    return DpkgWarnings.of(choice, trees, changes);
  }

  /** Applies the base's local diversions. */
  @Override
  public void beforeMerge(OpenSystem mounted) throws IOException {
    for (Diversion each : choice.diversions()) {
      List<String> command =
          List.of(
              "dpkg-divert", "--local", "--rename", "--divert", each.to(), "--add", each.path());
      if (mounted.run(command) != 0) {
        throw new LibraryException(
            "cannot update the derived image: dpkg-divert failed for " + each.path());
      }
    }
  }

  @Override
  public List<PackageChange> run(
      OpenSystem mounted, MergePlan merged, UpgradeOptions options, Progress progress)
      throws IOException {
    if (choice.isEmpty()) {
      return List.of();
    }
    try (PackageDirectory directory = new PackageDirectory(mounted, options, DpkgUpgrade.class)) {
      progress.begin("repacking the base image's packages", -1);
      prepare(directory, merged, options);
      progress.end();
      var failure = new PackageFailure(trees.ours().name(), "apt", mounted::hasMounted);
      int status =
          directory.run("apt.sh", options.online() ? "local" : "offline", choice.added(), progress);
      if (status == STATUS_NEEDS_SOURCES) {
        status = upgradeOnline(directory, progress);
      }
      List<PackageChange> changes = changes(status, directory, failure);
      if (!options.dryRun()) {
        for (PackageChange each : changes) {
          listMissingFiles(each, mounted.files());
        }
      }
      return changes;
    }
  }

  /**
   * A repacked package lacks the files that the base has deleted. They must stay in its file list,
   * or the next update would take them for new files and bring them back.
   */
  private void listMissingFiles(PackageChange change, ImageFiles files) throws IOException {
    DpkgDatabase base = choice.theirs();
    DpkgPackage pkg = base.installed(change.name());
    if (pkg == null || !pkg.version().equals(change.to())) {
      return;
    }
    List<String> missing = base.missingFiles(pkg);
    if (missing.isEmpty()) {
      return;
    }
    String list = files.resolve(base.fileList(pkg));
    String listed = files.read(list, MAX_LIST_BYTES);
    if (listed != null) {
      Set<String> paths = new LinkedHashSet<>(List.of(listed.split("\n", -1)));
      paths.addAll(missing);
      paths.remove("");
      files.write(list, String.join("\n", paths) + "\n", 0644);
    }
  }

  /** Returns the script's exit status. */
  private int upgradeOnline(PackageDirectory directory, Progress progress) throws IOException {
    Downloads downloads = directory.downloads();
    String index = SystemFiles.text(Files.readAllBytes(directory.path().resolve("Packages")));
    progress.begin("fetching package lists", -1);
    int status =
        downloads.takeLists(index)
            ? 0
            : downloads.withLists(
                index, () -> directory.runSilently("apt.sh", List.of("lists", "online")));
    progress.end();
    if (status != 0) {
      return status;
    }
    Set<String> offered =
        choice.offered().stream().map(DpkgPackage::name).collect(Collectors.toSet());
    downloads.takePackages(name -> !offered.contains(name));
    status = directory.run("apt.sh", choice.added(), progress);
    downloads.givePackages();
    return status;
  }

  private void prepare(PackageDirectory directory, MergePlan merged, UpgradeOptions options)
      throws IOException {
    DebArchive archive = new DebArchive(trees.theirs(), choice.theirs(), theirs, directory);
    List<String> reinstalled = choice.changed(Kind.REINSTALLED);
    for (DpkgPackage each : choice.offered()) {
      archive.add(each, reinstalled.contains(choice.theirs().key(each)));
    }
    directory.add("apt-unattended.sh");
    directory.write("Packages", archive.index());
    directory.write(
        "apt.conf", aptConfiguration(options.resolvesConflicts() || hasMergedConffile(merged)));
    directory.write("versions", versions(choice.all()));
    directory.write("downgraded", versions(choice.changed(Kind.DOWNGRADED)));
    directory.writeLines("replaced", choice.replaced());
    directory.writeLines("unchanged", choice.unchanged());
    directory.write("defaults", defaults());
    directory.write("released", selections(choice.released(), "install"));
    directory.write("held", selections(choice.held(), "hold"));
    directory.writeLines("unused", choice.removed());
    directory.writeLines("kept", options.allowsRemovals() ? List.of() : choice.kept());
  }

  private boolean hasMergedConffile(MergePlan plan) {
    List<String> written =
        plan.changes().stream().filter(Change.Write.class::isInstance).map(Change::path).toList();
    return choice.offered().stream()
        .flatMap(each -> each.conffiles().keySet().stream())
        .anyMatch(written::contains);
  }

  private List<PackageChange> changes(
      int status, PackageDirectory directory, PackageFailure failure) throws IOException {
    List<PackageChange> plan = plan(directory.output());
    if (status == STATUS_UNWANTED_REMOVALS) {
      throw unwantedRemovals(plan);
    }
    if (status == STATUS_CONFLICT) {
      throw new BadChangeException(
          "the image's packages conflict with those of its base image; update or remove them with 'intarsia edit %s --test-boot --chroot -- COMMAND'%s"
              .formatted(failure.image(), directory.errors().indented()));
    }
    if (status != 0) {
      String summary =
          status == STATUS_NO_LISTS
              ? "apt could not fetch the package lists"
              : "apt could not install the base image's packages";
      throw failure.explain(summary, directory.errors());
    }
    return plan;
  }

  private LibraryException unwantedRemovals(List<PackageChange> plan) {
    List<String> kept = choice.kept();
    TreeSet<String> removed = new TreeSet<>();
    for (PackageChange each : plan) {
      if (each.to() == null && kept.contains(each.name())) {
        removed.add(each.name());
      }
    }
    return PackageUpgrade.unwantedRemovals(removed);
  }

  /**
   * What overrides the image's apt configuration. Only packages that the base dropped, and the
   * headers of such kernels, may be autoremoved. In dpkg, an image's own {@code force-confnew}
   * beats {@code force-confold}, but not {@code force-confdef}, which therefore protects files that
   * were merged, or that the user chose to keep.
   */
  private String aptConfiguration(boolean protectsConffiles) {
    TreeSet<String> needed = new TreeSet<>(choice.all());
    for (String removed : choice.removed()) {
      needed.remove(removed);
      Matcher kernel = KERNEL.matcher(removed);
      if (kernel.lookingAt()) {
        needed.removeIf(each -> (each + "-").startsWith("linux-headers-" + kernel.group(1) + "-"));
      }
    }
    String names =
        String.join("|", needed).replaceAll(":[^|]*", "").replace(".", "[.]").replace("+", "[+]");
    return """
    Dir::Etc::sourceparts "/run/sourceparts";
    Dir::Etc::preferencesparts "/run/preferencesparts";
    APT::Sandbox::User "root";
    APT::Get::AutomaticRemove "true";
    APT::Get::allow-downgrades "true";
    APT::Protect-Kernels "false";
    #clear APT::NeverAutoRemove;
    APT::NeverAutoRemove { "^(%s)$"; };
    Dpkg::Options { %s "--force-confold"; "--force-unsafe-io"; };
    """
        .formatted(names, protectsConffiles ? "\"--force-confdef\";" : "");
  }

  /** The base's versions, also for other architectures of a package, which must match them. */
  private String versions(Collection<String> keys) {
    StringBuilder text = new StringBuilder();
    for (String key : keys) {
      DpkgPackage their = choice.theirs().installed(key);
      their = their == null ? choice.theirs().installed(key.replaceFirst(":.*", "")) : their;
      if (their != null) {
        text.append(key + " " + their.version() + "\n");
      }
    }
    return text.toString();
  }

  private static String selections(List<String> packages, String selection) {
    StringBuilder text = new StringBuilder();
    packages.forEach(each -> text.append(each + " " + selection + "\n"));
    return text.toString();
  }

  private static List<PackageChange> plan(String text) {
    List<PackageChange> changes = new ArrayList<>();
    text.lines()
        .forEach(line -> {
          Matcher step = STEP.matcher(line);
          if (step.matches()) {
            changes.add(
                PackageChange.of(step.group(2), step.group(3), step.group(4), VersionOrder.DPKG));
          }
        });
    return changes;
  }

  /**
   * A {@code sed} script for dpkg's status, so that conffiles modified in the base also count as
   * modified in the image.
   */
  private String defaults() throws IOException {
    StringBuilder text = new StringBuilder();
    for (DpkgPackage each : choice.offered()) {
      for (Map.Entry<String, String> file : each.conffiles().entrySet()) {
        String actualMd5 = DpkgFiles.md5(theirs.read(theirs.resolveParent(file.getKey())));
        if (!actualMd5.equals(file.getValue())) {
          String path = file.getKey().replaceAll("[^A-Za-z0-9/_-]", "[$0]");
          text.append("s#^\\( " + path + "\\) " + actualMd5 + "#\\1 " + file.getValue() + "#\n");
        }
      }
    }
    return text.toString();
  }
}
