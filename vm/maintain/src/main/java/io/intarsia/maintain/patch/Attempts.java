package io.intarsia.maintain.patch;

import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus.PatchStep;
import io.intarsia.library.Library;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An image's history, read for what earlier runs have tried. An update is identified by its inputs:
 * the default version, the new base or download, and the package changes.
 */
final class Attempts {
  private static final String REMOVED = " removed";

  private final PatchOperations operations;

  /** Includes removed versions, because a removal undoes neither a rejection nor a rollback. */
  private final SequencedMap<String, VersionSummary> versions = new LinkedHashMap<>();

  private final VersionSummary current;

  Attempts(Gate gate, VersionSummary current) throws IOException {
    this.operations = gate.operations();
    this.current = current;
    Library library = gate.library();
    Stream.concat(
            library.versions(current.image()).stream(), library.removed(current.image()).stream())
        .sorted(Comparator.comparingInt(VersionSummary::version).reversed())
        .forEach(each -> versions.put(each.reference().toString(), each));
  }

  static List<Long> hashes(List<String> changes) {
    return changes.stream().map(Attempts::hash).sorted().toList();
  }

  private static long hash(String change) {
    return HexFormat.fromHexDigitsToLong(digest(change), 0, 16);
  }

  static String digest(String text) {
    return HexFormat.of()
        .formatHex(MessageDigests.sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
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

  /** Whether a release that was built on a download has been withdrawn. */
  boolean wasWithdrawn(ImageReference download) {
    return versions.values().stream()
        .anyMatch(each -> state(each) == ReleaseState.WITHDRAWN && contains(each, download));
  }

  /** An earlier rebase that still exists, or that was removed with its conflicts unresolved. */
  Optional<VersionSummary> rebase(ImageReference source) {
    return made(List.of())
        .filter(each -> isStep(each, PatchStep.Kind.REBASE) && contains(each, source))
        .filter(each -> each.removed() == null || each.status().conflicts() != null)
        .findFirst();
  }

  /** A candidate that has made these changes to a version. */
  Optional<VersionSummary> upgrade(VersionSummary version, List<String> changes) {
    return made(changes)
        .filter(each ->
            each.removed() == null
                && state(each) == ReleaseState.CANDIDATE
                && version.reference().toString().equals(each.derivedFrom()))
        .findFirst();
  }

  /**
   * The rejected or withdrawn version that an update would repeat.
   *
   * @param start the version to which the changes apply: the default, or what was made of the
   *     source
   */
  Optional<VersionSummary> refused(
      VersionSummary start, @Nullable ImageReference source, List<String> changes)
      throws IOException {
    Optional<VersionSummary> rejected =
        made(changes)
            .filter(each -> state(each) == ReleaseState.REJECTED)
            .filter(each ->
                source == null
                    ? current.reference().toString().equals(each.derivedFrom())
                    : contains(each, source))
            .findFirst();
    if (rejected.isPresent()) {
      return rejected;
    }
    // A rollback can withdraw several releases, each with a part of the changes.
    List<VersionSummary> withdrawn = withdrawn(start, changes);
    List<String> unseen = new ArrayList<>(changes);
    for (VersionSummary each : withdrawn) {
      if (!unseen.isEmpty()) {
        unseen.removeIf(changesIn(each));
      }
    }
    return withdrawn.stream()
        .filter(each -> unseen.isEmpty() && (source == null || contains(each, source)))
        .findFirst();
  }

  /**
   * The versions whose rollback still stands. A later edit ends it only by taking something out of
   * the update, as a hold on a package does.
   */
  private List<VersionSummary> withdrawn(VersionSummary start, List<String> changes)
      throws IOException {
    List<VersionSummary> withdrawn =
        versions.values().stream()
            .takeWhile(each ->
                each.version() > current.version()
                    || state(each) != ReleaseState.RELEASED
                    || each.status().patchStep() == null)
            .filter(each -> state(each) == ReleaseState.WITHDRAWN)
            .toList();
    boolean isUnchanged =
        !withdrawn.isEmpty()
            && hasStep(
                withdrawn.getFirst(),
                step -> Set.copyOf(hashes(changes)).containsAll(step.packages()))
            && !leavesOut(withdrawn.getFirst(), start, changes);
    return withdrawn.stream()
        .filter(each -> isUnchanged || each.version() > current.version())
        .toList();
  }

  /** Whether a rebase and the changes after it lack a package that an earlier update brought. */
  private boolean leavesOut(VersionSummary earlier, VersionSummary rebased, List<String> changes)
      throws IOException {
    PatchStep step = Objects.requireNonNull(earlier.status().patchStep());
    VersionSummary before =
        versions.get(new ImageReference(current.image(), step.from()).toString());
    if (!isStep(rebased, PatchStep.Kind.REBASE)
        || rebased.reference().equals(current.reference())
        || earlier.removed() != null
        || before == null
        || before.removed() != null) {
      return false;
    }
    Set<String> missing = new HashSet<>(operations.packages(earlier.reference()));
    missing.removeAll(operations.packages(before.reference()));
    missing.removeAll(operations.packages(rebased.reference()));
    changes.forEach(missing::remove);
    return !missing.isEmpty();
  }

  /** The newest candidate that a user has added since the default version. */
  Optional<VersionSummary> usersCandidate() {
    return versions.values().stream()
        .filter(each -> each.version() > current.version() && each.removed() == null)
        .filter(each -> state(each) == ReleaseState.CANDIDATE && each.status().patchStep() == null)
        .findFirst();
  }

  /** A version has the changes that it made, and may have got others from its base or by hand. */
  private Predicate<String> changesIn(VersionSummary version) throws IOException {
    PatchStep step = version.status().patchStep();
    Set<Long> made = step == null ? Set.of() : Set.copyOf(step.packages());
    Predicate<String> wasMade = change -> made.contains(hash(change));
    if (version.removed() != null) {
      return wasMade;
    }
    Set<String> installed = new HashSet<>();
    for (String each : operations.packages(version.reference())) {
      installed.addAll(List.of(each, each.substring(0, each.indexOf(' '))));
    }
    return wasMade.or(change ->
        change.endsWith(REMOVED)
            ? !installed.contains(change.replace(REMOVED, ""))
            : installed.contains(change));
  }

  /** The versions that were made from the default version, with exactly these package changes. */
  private Stream<VersionSummary> made(List<String> changes) {
    List<Long> hashes = hashes(changes);
    return versions.values().stream()
        .filter(each ->
            hasStep(
                each, step -> step.from() == current.version() && step.packages().equals(hashes)));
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
