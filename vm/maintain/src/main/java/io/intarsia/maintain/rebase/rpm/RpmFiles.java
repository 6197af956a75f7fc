package io.intarsia.maintain.rebase.rpm;

import static io.intarsia.library.compare.EntryDifference.equalsIgnoringTimes;

import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.maintain.rebase.merge.PackageFiles;
import io.intarsia.packages.rpm.RpmFile;
import io.intarsia.packages.rpm.RpmPackage;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The files that the merge leaves to rpm: those of packages that not all three sides share. */
final class RpmFiles implements PackageFiles {
  /** The databases and caches of the package managers, and rpm's copies of configuration files. */
  private static final Pattern STATE =
      Pattern.compile(
          "(/var/lib/(rpm|rpm-state|dnf|yum|zypp)|/var/cache/(dnf|libdnf5|yum|zypp)"
              + "|/usr/lib/sysimage/(rpm|dnf|libdnf5)|/usr/share/rpm)(/.*)?"
              + "|.*\\.rpm(new|save|orig|moved(\\.\\d+)?(/.*)?)",
          Pattern.DOTALL);

  private final RpmChoice choice;
  private final RpmKernels kernels = new RpmKernels();

  /** Every packaged file, and whether it is left to rpm. */
  private final Map<String, Boolean> managed = new HashMap<>();

  /** Files that scriptlets or programs generate, and that therefore never conflict. */
  private final Set<String> ghosts = new HashSet<>();

  private final Map<String, RpmFile> ourConfiguration = new HashMap<>();

  /** The configuration files of the base's packages that the image has or will get. */
  private final Map<String, RpmFile> theirConfiguration = new HashMap<>();

  /** Those of them whose package both sides upgraded alike, so that rpm will not touch them. */
  private final Set<String> alreadyUpgraded = new HashSet<>();

  /** The configuration files of the base's other packages. No upgrade brings their edits. */
  private final Map<String, RpmFile> skippedConfiguration = new HashMap<>();

  RpmFiles(RpmChoice choice) throws IOException {
    this.choice = choice;
    Set<RpmPackage> wanted = Set.copyOf(choice.wanted());
    for (RpmSystem system : List.of(choice.common(), choice.ours(), choice.theirs())) {
      for (RpmPackage each : system.packages().values()) {
        add(system, each);
      }
    }
    for (RpmPackage each : choice.ours().packages().values()) {
      ourConfiguration.putAll(configuration(choice.ours(), each));
    }
    for (RpmPackage each : choice.theirs().packages().values()) {
      if (choice.ours().has(each)) {
        alreadyUpgraded.addAll(configuration(choice.theirs(), each).keySet());
      }
      if (choice.ours().has(each) || wanted.contains(each)) {
        theirConfiguration.putAll(configuration(choice.theirs(), each));
      } else {
        skippedConfiguration.putAll(configuration(choice.theirs(), each));
      }
    }
  }

  private void add(RpmSystem system, RpmPackage pkg) throws IOException {
    boolean differs =
        !choice.common().has(pkg) || !choice.ours().has(pkg) || !choice.theirs().has(pkg);
    boolean isChangedInBase = choice.common().has(pkg) != choice.theirs().has(pkg);
    boolean isMissingFromBase = choice.successor(pkg) == null;
    for (RpmFile file : pkg.files()) {
      String path = system.locate(file);
      managed.merge(path, file.isGhost() ? isMissingFromBase : differs, Boolean::logicalOr);
      if (file.isGhost() && !file.isConfiguration()) {
        ghosts.add(path);
      }
      if (isChangedInBase) {
        kernels.notice(path);
      }
    }
  }

  private static Map<String, RpmFile> configuration(RpmSystem system, RpmPackage pkg)
      throws IOException {
    Map<String, RpmFile> files = new HashMap<>();
    for (RpmFile file : pkg.files()) {
      if (file.isConfiguration() && !file.isGhost()) {
        files.put(system.locate(file), file);
      }
    }
    return files;
  }

  @Override
  public boolean has(String path) {
    return managed.containsKey(path) || STATE.matcher(path).matches();
  }

  /** Whether the image has the file, and it is neither inherited from the base nor the default. */
  boolean isEditedInImage(String path) throws IOException {
    DirectoryEntry our = choice.ours().files().stored(path);
    RpmFile shipped = ourConfiguration.get(path);
    return our != null
        && !equalsIgnoringTimes(choice.common().files().stored(path), our)
        && (shipped == null || !choice.ours().isPristine(shipped));
  }

  /** Whether the image deleted a configuration file that it had inherited, and kept its package. */
  boolean isDeletedInImage(String path) throws IOException {
    return ourConfiguration.containsKey(path)
        && choice.ours().files().find(path) == null
        && choice.common().files().find(path) != null;
  }

  @Override
  public Choice choose(
      String path,
      @Nullable DirectoryEntry before,
      @Nullable DirectoryEntry our,
      @Nullable DirectoryEntry their)
      throws IOException {
    if (STATE.matcher(path).matches() || kernels.generates(path)) {
      return Choice.LEAVE;
    }
    if (!managed.getOrDefault(path, false)) {
      return ghosts.contains(path) && !equalsIgnoringTimes(before, our)
          ? Choice.LEAVE
          : Choice.MERGE;
    }
    RpmFile shipped = theirConfiguration.getOrDefault(path, skippedConfiguration.get(path));
    if (shipped == null
        || our == null
        || their == null
        || equalsIgnoringTimes(before, their)
        || choice.theirs().isPristine(shipped)) {
      return Choice.LEAVE; // a new default is no conflict: rpm saves it as .rpmnew
    }
    if (!theirConfiguration.containsKey(path)) {
      return ourConfiguration.containsKey(path) ? Choice.MERGE : Choice.LEAVE;
    }
    if (isEditedInImage(path)) {
      return Choice.CONFLICT;
    }
    return alreadyUpgraded.contains(path) ? Choice.THEIRS : Choice.LEAVE;
  }
}
