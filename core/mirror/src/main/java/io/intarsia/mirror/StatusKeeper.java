package io.intarsia.mirror;

import io.intarsia.catalog.VersionId;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.damage.KnownDamage;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.mirror.MirrorContents;
import io.intarsia.library.mirror.MirrorStatus;
import io.intarsia.library.mirror.MirrorStatus.Result;
import io.intarsia.library.mirror.MirrorStatus.Run;
import io.intarsia.library.mirror.MirrorStatuses;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Follows one run, and saves its outcome as the destination's status. */
final class StatusKeeper {
  private final Workspace workspace;
  private final MirrorStatuses statuses;
  private final boolean hasStatus;
  private final String destination;
  private final int dataKeyAtStart;
  private final Set<String> damaged = new TreeSet<>();
  private @Nullable Instant updated;
  private @Nullable Run lastUpdate;
  private @Nullable Run lastCheck;
  private @Nullable MirrorContents contents;
  private int dataKey = 1;
  private double nextSample;
  private boolean isChecking;

  StatusKeeper(Workspace workspace, String destination) throws IOException {
    this.workspace = workspace;
    this.statuses = new MirrorStatuses(workspace);
    this.destination = destination;
    this.dataKeyAtStart = statuses.dataKey();
    MirrorStatuses.Entry saved = statuses.find(destination);
    this.hasStatus = saved != null;
    if (saved != null) {
      MirrorStatus before = saved.status();
      contents = saved.contents();
      dataKey = saved.dataKey();
      updated = before.updated();
      lastUpdate = before.lastUpdate();
      lastCheck = before.lastCheck();
      damaged.addAll(before.damaged());
      nextSample = before.nextSample() >= 0 && before.nextSample() < 1 ? before.nextSample() : 0;
    }
  }

  /** Whether an earlier run or a restore has saved a status. */
  boolean hasStatus() {
    return hasStatus;
  }

  /** The destination is not this store's mirror now, although that may only be unmounted. */
  void refused() {
    contents = null;
  }

  /**
   * A new mirror, or another disk in a rotation, holds less than the last update left there.
   *
   * @param finishedRecord as in {@link MirrorState#finishedRecord}
   */
  void accepted(long finishedRecord, Progress progress) throws IOException {
    MirrorContents known = contents;
    if (known != null && finishedRecord < known.lastRecord()) {
      contents = MirrorContents.EMPTY;
      if (finishedRecord > 0) {
        try (Workspace own = new Workspace(workspace)) {
          contents = MirrorContents.upTo(own, finishedRecord).filter(known.versions()::contains);
        }
      }
      save(progress); // the upload may take days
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

  /**
   * @param taken the time of the snapshot
   */
  void updated(Snapshot snapshot, Instant taken, MirrorUpdate update, MirrorResult result)
      throws IOException {
    try (Workspace own = new Workspace(workspace)) {
      MirrorContents all = MirrorContents.upTo(own, snapshot.lastRecord());
      if (result.isDamaged()) {
        Set<VersionId> kept = contents == null ? Set.of() : contents.versions();
        // Even an intact version may need a pack that was left out.
        boolean hasAllPacks = snapshot.packs().keySet().stream().allMatch(update::holds);
        DamageMarks marks = KnownDamage.of(own);
        contents = all.filter(id -> kept.contains(id) || (hasAllPacks && marks.lost(id) == 0));
      } else {
        contents = all;
        updated = taken;
        dataKey = dataKeyAtStart;
      }
    }
    lastUpdate = run(result);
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
            new MirrorStatus(destination, updated, lastUpdate, lastCheck, nextSample, damaged()),
            contents,
            dataKey);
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
