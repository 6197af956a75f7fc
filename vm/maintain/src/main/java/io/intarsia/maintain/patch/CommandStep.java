package io.intarsia.maintain.patch;

import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.catalog.VersionStatus.Conflicts;
import io.intarsia.catalog.VersionStatus.PatchStep;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.status.ShortList;
import io.intarsia.maintain.system.BadChangeException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Runs the command of {@code --run} in an updated version. Its changes make a version of their own,
 * so the account of the update's changes never sees them.
 */
record CommandStep(Gate gate, Attempt attempt) {
  /**
   * @param version the updated version itself if the command has written nothing
   * @param status the conflicts that remain
   */
  record Outcome(ImageReference version, VersionStatus status) {}

  /**
   * @param steps the updated version, and then the unreleased ones from which it was made
   * @throws BadChangeException if the command fails, which rejects the updated version
   */
  Outcome run(String command, List<VersionSummary> steps) throws IOException {
    ImageReference updated = steps.getFirst().reference();
    PatchStep step = attempt.begin(PatchStep.Kind.UPGRADE);
    ImageReference made;
    try {
      VersionTrust trust = gate.options().image().runTrust();
      made = gate.operations().run(updated, command, trust, step, attempt.log());
    } catch (BadChangeException e) {
      attempt.failCommand();
      reject(steps.getFirst(), String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
      throw e;
    }
    ImageReference result = Objects.requireNonNullElse(made, updated);
    return new Outcome(result, openConflicts(steps, result));
  }

  /** A download is spared, since another command would start from the same version. */
  private void reject(VersionSummary updated, String reason) throws IOException {
    if (!ImageHistory.isStep(updated, PatchStep.Kind.DOWNLOAD)) {
      ImageReference version = updated.reference();
      gate.library().releases().record(version, VersionStatus.of(ReleaseState.REJECTED, reason));
      attempt.test(gate.library().show(version).summary());
    }
  }

  /** The command settles a conflict by changing the file, as when it reapplies a setting. */
  private VersionStatus openConflicts(List<VersionSummary> steps, ImageReference result)
      throws IOException {
    Set<String> open = new TreeSet<>();
    int unnamed = 0;
    for (VersionSummary each : steps) {
      Conflicts conflicts = each.status().conflicts();
      if (conflicts != null) {
        open.addAll(conflicts.paths());
        unnamed += conflicts.count() - conflicts.paths().size();
      }
    }
    List<String> files = open.stream().filter(each -> each.startsWith("/")).toList();
    List<String> settled =
        files.isEmpty()
            ? files
            : gate.operations().changed(files, steps.getFirst().reference(), result);
    if (!settled.isEmpty()) {
      settled.forEach(open::remove);
      gate.notes().accept(result + ": --run has settled the conflicts in " + ShortList.of(settled));
    }
    int count = open.size() + unnamed;
    if (count == 0) {
      return VersionStatus.NONE;
    }
    String reason = "--run has left conflicts in " + ShortList.of(List.copyOf(open), count);
    return VersionStatus.of(new Conflicts(count, List.copyOf(open), null))
        .with(VersionStatus.of(ReleaseState.REJECTED, reason));
  }
}
