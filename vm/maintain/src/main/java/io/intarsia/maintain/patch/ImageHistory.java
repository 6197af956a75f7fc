package io.intarsia.maintain.patch;

import io.intarsia.catalog.PatchInputs;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus.PatchStep;
import io.intarsia.library.Library;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An image's versions, with the steps that {@code patch} has recorded in them. */
public final class ImageHistory {
  /** Includes removed versions, because a removal undoes neither a rejection nor a rollback. */
  private final SequencedMap<String, VersionSummary> versions = new LinkedHashMap<>();

  private final VersionSummary current;

  ImageHistory(Library library, VersionSummary current) throws IOException {
    this.current = current;
    Stream.concat(
            library.versions(current.image()).stream(), library.removed(current.image()).stream())
        .sorted(Comparator.comparingInt(VersionSummary::version).reversed())
        .forEach(each -> versions.put(each.reference().toString(), each));
  }

  /** A version itself or, if {@code patch} has only updated packages in it, where that began. */
  public static VersionSummary beforeUpdates(Library library, VersionSummary version)
      throws IOException {
    return isStep(version, PatchStep.Kind.UPGRADE)
        ? new ImageHistory(library, version)
            .lineage(version).stream()
                .filter(each -> !isStep(each, PatchStep.Kind.UPGRADE))
                .findFirst()
                .orElse(version)
        : version;
  }

  static boolean isStep(VersionSummary version, PatchStep.Kind kind) {
    return hasStep(version, step -> step.kind() == kind);
  }

  private static boolean hasStep(VersionSummary version, Predicate<PatchStep> condition) {
    PatchStep step = version.status().patchStep();
    return step != null && condition.test(step);
  }

  /** A version and its ancestors in this image, nearest first. A download starts afresh. */
  List<VersionSummary> lineage(VersionSummary version) {
    Set<VersionSummary> lineage = new LinkedHashSet<>();
    VersionSummary each = versions.get(version.reference().toString());
    while (each != null && lineage.add(each) && !isStep(each, PatchStep.Kind.DOWNLOAD)) {
      each = versions.get(each.derivedFrom());
    }
    return List.copyOf(lineage);
  }

  /** Whether a version is built on a base or download. A download may have been stored twice. */
  boolean contains(VersionSummary version, ImageReference source) {
    VersionSummary download = versions.get(source.toString());
    return lineage(version).stream()
        .anyMatch(each ->
            download == null
                ? source.toString().equals(each.derivedFrom())
                : each.id().equals(download.id()));
  }

  VersionSummary current() {
    return current;
  }

  List<VersionSummary> withdrawn() {
    return versions.values().stream()
        .filter(each -> state(each) == ReleaseState.WITHDRAWN)
        .toList();
  }

  /** The newest release before a version that still exists, or else the default version. */
  VersionSummary releaseBefore(VersionSummary version) {
    return versions.values().stream()
        .filter(each -> each.version() < version.version() && each.removed() == null)
        .filter(each -> state(each) == ReleaseState.RELEASED)
        .findFirst()
        .orElse(current);
  }

  /**
   * The versions that were made from the default version with matching inputs, newest first. One
   * whose run was killed before it had accounted for the changes does not count.
   */
  Stream<VersionSummary> made(Predicate<PatchInputs> matches) {
    return versions.values().stream()
        .filter(each -> state(each).wasNeverReleased())
        .filter(each ->
            hasStep(
                each,
                step ->
                    step.from() == current.version()
                        && step.isAccounted()
                        && step.inputs() != null
                        && matches.test(step.inputs())));
  }

  /**
   * The rejection of an update by release 0.8.0, which recorded its package changes, but no inputs.
   *
   * @param source the new base or download, or null
   */
  Optional<VersionSummary> rejectedWithoutInputs(
      @Nullable ImageReference source, List<String> changes) {
    List<Long> hashes = changes.stream().map(Rollbacks::hash).sorted().toList();
    return versions.values().stream()
        .filter(each -> state(each) == ReleaseState.REJECTED)
        .filter(each ->
            hasStep(
                each,
                step ->
                    step.inputs() == null
                        && step.kind() != PatchStep.Kind.DOWNLOAD
                        && step.from() == current.version()
                        && step.packages().equals(hashes)))
        .filter(each ->
            source == null
                ? current.reference().toString().equals(each.derivedFrom())
                : contains(each, source))
        .findFirst();
  }

  /** What earlier runs have left, and what neither the default nor the latest attempt needs. */
  List<ImageReference> obsolete(VersionSummary latest) {
    Set<VersionSummary> needed = new HashSet<>(lineage(current));
    needed.addAll(lineage(latest));
    versions.values().stream()
        .filter(each -> isStep(each, PatchStep.Kind.DOWNLOAD))
        .findFirst()
        .ifPresent(needed::add);
    return versions.values().stream()
        .filter(each ->
            each.removed() == null && state(each).wasNeverReleased() && !needed.contains(each))
        .filter(each ->
            hasStep(
                each, step -> each.version() < latest.version() || step.from() < current.version()))
        .map(VersionSummary::reference)
        .toList();
  }

  private static ReleaseState state(VersionSummary version) {
    return version.status().state();
  }
}
