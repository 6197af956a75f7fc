package io.intarsia.cli.command.offsite;

import io.intarsia.catalog.ReleaseState;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.release.ReleaseStates;
import io.intarsia.library.status.ReleaseService;
import io.intarsia.library.transfer.PushVersion;
import io.intarsia.library.transfer.Received;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Makes the version that {@code pull NAME} has copied the default, as it is at the source. */
final class SourceDefault {
  private final LibraryServices library;
  private final PushVersion states;
  private final List<VersionSummary> versions;
  private final VersionSummary copy;
  private final VersionSummary current;

  /** The source's versions, including removed ones, by their creation time. */
  private final Map<String, VersionSummary> originals = new HashMap<>();

  /**
   * @param name the image's name at the source
   * @param states brings the state of a version up to date
   */
  SourceDefault(
      LibraryServices source,
      String name,
      LibraryServices library,
      Received received,
      PushVersion states)
      throws IOException {
    this.library = library;
    this.states = states;
    this.versions = library.versions(received.name());
    this.copy = library.show(new ImageReference(received.name(), received.version())).summary();
    this.current = versions.stream().filter(VersionSummary::isDefault).findAny().orElse(copy);
    if (versions.size() > 1) {
      source.removed(name).forEach(each -> originals.put(each.created(), each));
      source.versions(name).forEach(each -> originals.put(each.created(), each));
    }
  }

  /** Returns a warning unless the copy is the default now. */
  Optional<String> follow() throws IOException {
    String obstacle = copy.version() == current.version() ? null : obstacle();
    if (obstacle != null) {
      return Optional.of(
          "'%1$s' still refers to %2$s, because %3$s; to follow the source, run 'intarsia default %4$s'"
              .formatted(copy.image(), current.reference(), obstacle, copy.reference()));
    }
    if (copy.version() != current.version()) {
      // Otherwise, these would count as rolled back.
      copyStates(original -> ReleaseStates.isSuperseded(original.status()));
      var release =
          new ReleaseService.Release(
              copy.reference(), copy.status().state(), current.version(), null, false);
      String change = library.releases().release(release);
      if (change != null) {
        throw new LibraryException(
            "cannot release " + copy.reference() + ", because " + change + "; pull again");
      }
    }
    copyStates(original -> original.status().state() == ReleaseState.WITHDRAWN);
    return Optional.empty();
  }

  private @Nullable String obstacle() throws IOException {
    VersionSummary original = originals.get(copy.created());
    if (library.image(copy.image()).pinned()) {
      return "it is pinned";
    }
    if (original == null || original.status().state() != ReleaseState.RELEASED) {
      return "the source has not released " + copy.reference();
    }
    if (copy.status().state() == ReleaseState.REJECTED) {
      return copy.reference() + " was rejected here";
    }
    boolean hasOwn =
        !originals.containsKey(current.created())
            || versions.stream()
                .dropWhile(each -> each.version() != copy.version())
                .anyMatch(each -> !originals.containsKey(each.created()));
    return hasOwn ? "it has versions that the source lacks" : null;
  }

  /** Updates the states of this store's releases whose originals meet a condition. */
  private void copyStates(Predicate<VersionSummary> condition) throws IOException {
    for (VersionSummary each : versions) {
      VersionSummary original = originals.get(each.created());
      if (each.status().state() == ReleaseState.RELEASED
          && original != null
          && original.removed() == null
          && condition.test(original)) {
        states.run(original.reference(), each.image());
      }
    }
  }
}
