package io.intarsia.cli.command.modify;

import io.intarsia.catalog.AcceptedGaps;
import io.intarsia.catalog.Gap;
import io.intarsia.command.terminal.JsonKeys;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.maintain.rebase.DerivedImages;
import io.intarsia.maintain.rebase.RebaseResult;
import io.intarsia.maintain.rebase.merge.Conflict;
import io.intarsia.maintain.rebase.packages.PackageChange;
import io.intarsia.maintain.rebase.packages.PackageConflict;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// @param rebased `NAME@V` before the rebase
record RebaseJson(
    String rebased, Optional<ResultKeys> resultKeys, Optional<OutcomeKeys> outcomeKeys) {
  static RebaseJson of(RebaseResult result) {
    return new RebaseJson(result.image(), Optional.of(ResultKeys.of(result)), Optional.empty());
  }

  /** The outcome for one of several images, which may be a failure. */
  static RebaseJson of(DerivedImages.Outcome outcome, AcceptedGaps accepted) {
    RebaseResult result = outcome.result();
    List<Gap> gaps = result == null ? List.of() : accepted.mark(result.gaps());
    return new RebaseJson(
        result == null ? outcome.image() : result.image(),
        Optional.ofNullable(result).map(ResultKeys::of),
        Optional.of(new OutcomeKeys(JsonKeys.unlessEmpty(gaps), outcome.problem())));
  }

  /// @param problem with `--derived-from`, why the image was not changed; the keys `from` to
  ///   `conflicts` are then missing
  record OutcomeKeys(Optional<List<Gap>> gaps, @Nullable String problem) {}

  /// @param from the old version of the base image
  /// @param onto the new one
  /// @param image null if no version was created
  /// @param version the new version
  /// @param applied number of paths changed
  /// @param merged text files in which both sides changed separate lines
  /// @param packages packages taken from the base image
  /// @param removed names of removed packages
  /// @param removedPackages the same, with their versions
  /// @param packageConflicts packages for which the image and the base disagree
  /// @param conflicts paths that the two sides changed differently
  record ResultKeys(
      String from,
      String onto,
      @Nullable String image,
      @Nullable Long version,
      @Nullable String id,
      long applied,
      List<MergedFileJson> merged,
      List<RebasedPackageJson> packages,
      List<String> removed,
      List<RemovedPackageJson> removedPackages,
      List<PackageConflict> packageConflicts,
      List<ConflictJson> conflicts) {
    static ResultKeys of(RebaseResult result) {
      CheckInResult version = result.version();
      List<PackageChange> removed = RebaseReport.removed(result);
      return new ResultKeys(
          result.from(),
          result.onto(),
          version == null ? null : version.image(),
          version == null ? null : Long.valueOf(version.version()),
          version == null ? null : version.id(),
          result.applied(),
          result.merged().stream().map(MergedFileJson::new).toList(),
          result.packages().stream()
              .filter(each -> each.to() != null)
              .map(RebasedPackageJson::of)
              .toList(),
          removed.stream().map(PackageChange::name).toList(),
          removed.stream().map(RemovedPackageJson::of).toList(),
          result.packageConflicts(),
          result.conflicts().stream().map(ConflictJson::of).toList());
    }
  }

  private record MergedFileJson(byte[] path) {}

  /// @param name includes the architecture if it is foreign: `libc6:i386`
  /// @param from previous version; null if it was not installed
  /// @param to version in the base image
  /// @param change `installed`, `upgraded`, `downgraded` or `reinstalled`
  record RebasedPackageJson(
      String name, @Nullable String from, String to, PackageChange.Kind change) {
    static RebasedPackageJson of(PackageChange each) {
      return new RebasedPackageJson(
          each.name(), each.from(), Objects.requireNonNull(each.to()), each.kind());
    }
  }

  /// @param version other versions of a kernel may remain
  record RemovedPackageJson(String name, String version) {
    static RemovedPackageJson of(PackageChange each) {
      return new RemovedPackageJson(each.name(), Objects.requireNonNull(each.from()));
    }
  }

  /// @param common the `NAME@V` with the common ancestor's copy of the file; null if it has none
  /// @param ours the same for the image's copy
  /// @param theirs the same for the base image's copy
  /// @param records the conflicting records in a database such as `/etc/passwd`; otherwise empty
  /// @param resolution `ours`, `theirs` or `command`; null if unresolved, in which case the image's
  ///   file is kept
  record ConflictJson(
      byte[] path,
      @Nullable String common,
      @Nullable String ours,
      @Nullable String theirs,
      Set<String> records,
      Conflict.@Nullable Resolution resolution) {
    static ConflictJson of(Conflict each) {
      return new ConflictJson(
          each.path(),
          each.common(),
          each.ours(),
          each.theirs(),
          each.records(),
          each.resolution());
    }
  }
}
