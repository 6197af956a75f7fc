package io.intarsia.maintain.rebase;

import io.intarsia.catalog.Gap;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.maintain.rebase.merge.Conflict;
import io.intarsia.maintain.rebase.packages.PackageChange;
import io.intarsia.maintain.rebase.packages.PackageConflict;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a rebase or dry run.
 *
 * @param image the starting version, {@code NAME@V}
 * @param from the old version of the base
 * @param onto the new version of the base
 * @param version the new version; null for a dry run or if there was nothing to do
 * @param applied the changed paths
 * @param merged the text files in which both sides changed separate lines, as raw paths
 * @param withdrawn the packages or the base that it brings back after a rollback; the version is
 *     then not released
 * @param overtaken why the version could not be released after its checks; null if nothing came in
 *     between
 * @param gaps the changes of the base that were left out, other than conflicts in files
 */
public record RebaseResult(
    String image,
    String from,
    String onto,
    @Nullable CheckInResult version,
    long applied,
    List<byte[]> merged,
    List<PackageChange> packages,
    List<Conflict> conflicts,
    List<PackageConflict> packageConflicts,
    List<String> withdrawn,
    @Nullable String overtaken,
    List<Gap> gaps) {
  public RebaseResult {
    merged = List.copyOf(merged);
    packages = List.copyOf(packages);
    conflicts = List.copyOf(conflicts);
    packageConflicts = List.copyOf(packageConflicts);
    withdrawn = List.copyOf(withdrawn);
    gaps = List.copyOf(gaps);
  }

  public boolean hasOpenConflicts() {
    return conflicts.stream().anyMatch(conflict -> conflict.resolution() == null)
        || packageConflicts.stream().anyMatch(conflict -> conflict.resolution() == null);
  }
}
