package io.intarsia.maintain.rebase.packages;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.maintain.rebase.merge.MergePlan;
import io.intarsia.maintain.rebase.merge.PackageFiles;
import io.intarsia.maintain.system.BadChangeException;
import io.intarsia.maintain.system.OpenSystem;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/** The part of a rebase that the image's package manager performs. */
public interface PackageUpgrade {
  PackageFiles files() throws IOException;

  PackageMerges merges();

  /** Prepares the mounted system for the file merge. */
  default void beforeMerge(OpenSystem mounted) throws IOException {}

  /**
   * Runs or simulates the upgrade after the files were merged.
   *
   * @throws LibraryException for unmet dependencies, failed scripts and unwanted removals
   */
  List<PackageChange> run(
      OpenSystem mounted, MergePlan merged, UpgradeOptions options, Progress progress)
      throws IOException;

  /** The base's packages that these changes skip. */
  List<String> keptBack(List<PackageChange> changes);

  /** Whether the image has locked a package, or has a newer one beside which it would go. */
  default boolean needsNoUpdate(String name) throws IOException {
    return false;
  }

  /** Names the packages that these changes leave incomplete. */
  List<String> warnings(List<PackageChange> changes) throws IOException;

  static BadChangeException unwantedRemovals(Collection<String> names) {
    return new BadChangeException(
        "the rebase would remove "
            + String.join(", ", names)
            + ", because the base image has no compatible version of these packages. Use --online"
            + " to fetch them from the image's repositories, or --allow-removals to remove them."
            + " Alternatively, hold or lock the packages that they depend on");
  }
}
