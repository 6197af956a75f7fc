package io.intarsia.maintain.patch;

import io.intarsia.bytes.IoFunction;
import io.intarsia.catalog.VersionStatus.PatchStep;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The package versions that came with the withdrawn releases of an image or its ancestors. Each
 * stays out until it has a successor, or the user has put it into a default version.
 */
final class Rollbacks {
  private static final String REMOVED = " removed";

  private final IoFunction<ImageReference, Set<String>> packages;
  private final Set<Long> withdrawn = new HashSet<>();

  /**
   * Starts without any rollback.
   *
   * @param packages see {@link PatchOperations#packages}
   */
  Rollbacks(IoFunction<ImageReference, Set<String>> packages) {
    this.packages = packages;
  }

  /** Adds those of an image, after those of its ancestors. */
  void add(ImageHistory history) throws IOException {
    for (VersionSummary each : history.withdrawn()) {
      withdrawn.addAll(broughtBy(history, each));
    }
    if (!withdrawn.isEmpty()) {
      packages.apply(history.current().reference()).forEach(each -> withdrawn.remove(hash(each)));
    }
  }

  /** Whether a change, {@code NAME VERSION} or {@code NAME removed}, was rolled back. */
  boolean covers(String change) {
    return withdrawn.contains(hash(change));
  }

  /** The withdrawn packages that a version has. */
  List<String> in(ImageReference version) throws IOException {
    return withdrawn.isEmpty()
        ? List.of()
        : packages.apply(version).stream().filter(this::covers).sorted().toList();
  }

  /**
   * Whether a release on this base was withdrawn, although none of its packages came from there.
   */
  boolean excludes(ImageHistory history, ImageReference base) throws IOException {
    for (VersionSummary each : history.withdrawn()) {
      if (history.contains(each, base)) {
        Set<Long> brought = Set.copyOf(broughtBy(history, each));
        if (packages.apply(base).stream().noneMatch(name -> brought.contains(hash(name)))) {
          return true;
        }
      }
    }
    return false;
  }

  /** What a version's step records about its packages. */
  List<Long> changes(VersionSummary from, VersionSummary to) throws IOException {
    Set<String> before = packages.apply(from.reference());
    Set<String> after = packages.apply(to.reference());
    Set<String> names = after.stream().map(Rollbacks::name).collect(Collectors.toSet());
    return Stream.concat(
            after.stream().filter(each -> !before.contains(each)),
            before.stream()
                .map(Rollbacks::name)
                .filter(name -> !names.contains(name))
                .map(name -> name + REMOVED))
        .map(Rollbacks::hash)
        .toList();
  }

  /** Only {@code patch} records them, so any other version is compared with its predecessor. */
  private List<Long> broughtBy(ImageHistory history, VersionSummary version) throws IOException {
    PatchStep step = version.status().patchStep();
    if (version.removed() == null && (step == null || !step.isAccounted())) {
      return changes(history.releaseBefore(version), version);
    }
    return step == null ? List.of() : step.packages();
  }

  /** The package that a change concerns, without the architecture that apt may append. */
  static String name(String change) {
    return change.split("[ :]", 2)[0];
  }

  static long hash(String change) {
    String text = name(change) + change.substring(Math.max(0, change.indexOf(' ')));
    return HexFormat.fromHexDigitsToLong(Attempt.digest(text), 0, 16);
  }
}
