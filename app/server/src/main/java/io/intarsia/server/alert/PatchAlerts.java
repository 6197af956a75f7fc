package io.intarsia.server.alert;

import io.intarsia.command.notify.Alert;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.attempt.PatchTimers;
import io.intarsia.library.attempt.RunSummaries;
import io.intarsia.library.history.OutdatedImage;
import io.intarsia.library.overview.Overview;
import io.intarsia.library.reference.ImageReference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The alerts about whole runs of {@code patch}. */
final class PatchAlerts {
  private static final int MAX_VERSIONS = 50;

  private PatchAlerts() {}

  /** The cause lasts until the timer completes a run. */
  static Alert of(PatchTimers.Stopped timer) {
    return new Alert(
        Alert.Kind.PATCH_TIMER,
        timer.user() + " " + timer.host(),
        timer.host(),
        "has not completed a run of patch since %s. Check intarsia-patch.timer there, and its log: journalctl -u intarsia-patch."
            .formatted(Times.withZone(timer.finished())),
        List.of("images"),
        "intarsia patch --all --dry-run");
  }

  /** Its subject is the owner. */
  static Alert of(RunSummaries.Summary summary) {
    List<String> sentences = new ArrayList<>();
    if (!summary.released().isEmpty()) {
      sentences.add("Released: " + names(summary.released()) + ".");
    }
    if (!summary.candidates().isEmpty()) {
      sentences.add("Waiting for 'intarsia default': " + names(summary.candidates()) + ".");
    }
    String first =
        (summary.candidates().isEmpty() ? summary.released() : summary.candidates())
            .getFirst()
            .toString();
    return new Alert(
        Alert.Kind.PATCHED,
        summary.owner() + " " + summary.run(),
        summary.owner(),
        "owns images that were patched. " + String.join(" ", sentences),
        List.of("images"),
        "intarsia show " + first + " --attempt latest");
  }

  /** The images that are outdated by these versions, and those that wait for such an image. */
  static Set<String> outdatedBy(List<ImageReference> versions, Overview overview) {
    Set<String> bases = versions.stream().map(ImageReference::toString).collect(Collectors.toSet());
    Set<String> images = new HashSet<>();
    int known;
    do {
      known = images.size();
      for (OutdatedImage each : overview.outdated()) {
        if (bases.contains(each.newest()) || images.contains(each.waitsFor())) {
          images.add(each.image());
        }
      }
    } while (images.size() > known);
    return images;
  }

  private static String names(List<ImageReference> versions) {
    return versions.stream()
            .limit(MAX_VERSIONS)
            .map(ImageReference::toString)
            .collect(Collectors.joining(", "))
        + (versions.size() > MAX_VERSIONS
            ? " and " + (versions.size() - MAX_VERSIONS) + " more"
            : "");
  }
}
