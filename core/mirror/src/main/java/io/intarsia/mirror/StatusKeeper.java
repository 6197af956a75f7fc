package io.intarsia.mirror;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.mirror.MirrorStatus;
import io.intarsia.library.mirror.MirrorStatus.Result;
import io.intarsia.library.mirror.MirrorStatus.Run;
import io.intarsia.library.mirror.MirrorStatuses;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Follows one run, and saves its outcome as the destination's status. */
final class StatusKeeper {
  private final MirrorStatuses statuses;
  private final String destination;
  private final Set<String> damaged = new TreeSet<>();
  private @Nullable Instant updated;
  private @Nullable Run lastUpdate;
  private @Nullable Run lastCheck;
  private double nextSample;
  private boolean isChecking;

  StatusKeeper(MirrorStatuses statuses, String destination) throws IOException {
    this.statuses = statuses;
    this.destination = destination;
    MirrorStatus before = statuses.find(destination);
    if (before != null) {
      updated = before.updated();
      lastUpdate = before.lastUpdate();
      lastCheck = before.lastCheck();
      damaged.addAll(before.damaged());
      nextSample = before.nextSample() >= 0 && before.nextSample() < 1 ? before.nextSample() : 0;
    }
  }

  /** False if the latest update left out damaged files. */
  boolean wasComplete() {
    return lastUpdate == null || lastUpdate.result() != Result.DAMAGED;
  }

  /** The files that this or an earlier verification found to differ, until they are replaced. */
  List<String> damaged() {
    return List.copyOf(damaged);
  }

  /** The verification counts as failed until {@link #checked} is called. */
  void foundDamage(List<String> files) {
    damaged.addAll(files);
    lastCheck = new Run(Instant.now(), Result.FAILED, damageText());
  }

  /** An update of an undamaged store has replaced or deleted all the damaged files. */
  void forgetReplaced(MirrorResult result) {
    if (result.isDamaged()) {
      result.repaired().forEach(damaged::remove);
    } else {
      damaged.clear();
    }
  }

  /** Adds the names of the damaged files to the reason why they were not replaced. */
  IOException withDamage(IOException failure) {
    return damaged.isEmpty() || !(failure instanceof LibraryException)
        ? failure
        : new LibraryException(damageText() + ": " + failure.getMessage(), failure);
  }

  private String damageText() {
    return "the mirror has %d damaged %s (%s), which the next update will try to replace"
        .formatted(
            damaged.size(), damaged.size() == 1 ? "file" : "files", MirrorResult.names(damaged()));
  }

  void updated(MirrorResult result) {
    lastUpdate = run(result);
    if (!result.isDamaged()) {
      updated = lastUpdate.time();
    }
  }

  MirrorSample nextSample(double percent) {
    return new MirrorSample(nextSample, percent);
  }

  MirrorSample beginCheck(double percent) {
    isChecking = true;
    return nextSample(percent);
  }

  void checked(MirrorSample sample, MirrorResult result) {
    lastCheck = run(result);
    nextSample = sample.end();
  }

  private static Run run(MirrorResult result) {
    Instant now = Instant.now();
    if (result.isDamaged()) {
      return new Run(now, Result.DAMAGED, "the store is damaged; only intact files were uploaded");
    }
    return result.repaired().isEmpty()
        ? new Run(now, Result.OK, "")
        : new Run(now, Result.REPAIRED, result.repairText());
  }

  void failed(Exception failure) {
    Run run = new Run(Instant.now(), Result.FAILED, String.valueOf(failure.getMessage()));
    if (isChecking) {
      lastCheck = run;
    } else {
      lastUpdate = run;
    }
  }

  /** A full or damaged store must not turn a good update into a failure. */
  void save(Progress progress) {
    boolean wasInterrupted = Thread.interrupted(); // which would close the file
    try {
      if (lastUpdate != null) {
        statuses.save(
            new MirrorStatus(destination, updated, lastUpdate, lastCheck, nextSample, damaged()));
      }
    } catch (IOException e) {
      progress.note("cannot save the mirror's status: " + e.getMessage());
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
