package io.intarsia.cli.command.offsite;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.history.Ancestor;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.transfer.Received;
import io.intarsia.library.transfer.SentVersion;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Notices that a pushed version was made without the destination's previous version. */
record MissedUpdate(LibraryServices source, LibraryServices destination) {
  /** Never fails, because the version has already arrived. */
  Optional<String> warning(ImageReference pushed, Received received) {
    if (!received.added()) {
      return Optional.empty();
    }
    try {
      List<VersionSummary> earlier =
          destination.versions(received.name()).stream()
              .takeWhile(each -> each.version() != received.version())
              .toList();
      if (earlier.isEmpty() || !misses(pushed, earlier.getLast())) {
        return Optional.empty();
      }
      return Optional.of(
          "%1$s@%2$d is not based on the previous version, %1$s@%3$d, and may lack its changes; compare them with 'intarsia compare %1$s@%3$d %1$s@%2$d'"
              .formatted(received.name(), received.version(), earlier.getLast().version()));
    } catch (IOException e) {
      DebugLog.ignored("cannot compare a pushed version with its predecessor", e);
      return Optional.empty();
    }
  }

  /** Numbers differ between stores, so versions are recognized by their dates. */
  private boolean misses(ImageReference pushed, VersionSummary previous) throws IOException {
    List<VersionSummary> here = source.versions(pushed.name());
    int place = here.stream().map(VersionSummary::created).toList().lastIndexOf(previous.created());
    if (place < 0) {
      SentVersion sent = source.transfer().offer(pushed).version();
      return !sent.siblings().contains(Instant.parse(previous.created())); // or it was removed here
    }
    // The result of a rebase has only the base as its parent.
    Optional<Ancestor> parent =
        source.ancestors(pushed).stream()
            .filter(each -> each.image().equals(pushed.name()))
            .findFirst();
    return parent.isPresent()
        && here.subList(0, place).stream()
            .anyMatch(each -> each.version() == parent.get().version());
  }
}
