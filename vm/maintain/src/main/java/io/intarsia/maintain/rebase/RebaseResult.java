package io.intarsia.maintain.rebase;

import io.intarsia.library.checkin.CheckInResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a rebase did, or would do.
 *
 * @param image {@code NAME@V} that it began with
 * @param from the version of the base that the image was made from
 * @param onto the version of the base whose changes it has then
 * @param version the new one; null where nothing was to be done, or nothing was to be changed
 * @param applied paths that were changed
 * @param packages that the new base brought
 */
public record RebaseResult(
    String image,
    String from,
    String onto,
    @Nullable CheckInResult version,
    long applied,
    List<PackageChange> packages,
    List<Conflict> conflicts) {
  public RebaseResult {
    packages = List.copyOf(packages);
    conflicts = List.copyOf(conflicts);
  }

  /** Whether there are conflicts that nobody decided. */
  public boolean hasOpenConflicts() {
    return conflicts.stream().anyMatch(conflict -> conflict.resolution() == null);
  }
}
