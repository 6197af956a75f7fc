package io.intarsia.library.maintenance;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.CatalogDamagedException;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupCheck.Outcome;
import io.intarsia.library.backup.StoredBackups;
import io.intarsia.library.cloud.CloudVersion;
import io.intarsia.library.history.ArrivalRetention;
import io.intarsia.library.history.HistoryChanges;
import io.intarsia.library.history.RemoveResult;
import io.intarsia.library.history.RemovedVersions;
import io.intarsia.library.history.Retention;
import io.intarsia.library.history.Undelete;
import io.intarsia.library.inspection.StoredInspection;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.workspace.Hold;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The {@link RecoveryService} of a store that this process accesses directly.
 *
 * @param discardRecords repairs a store that lacks records, and throws if that puts it on hold
 */
public record StoredRecovery(Workspaces workspaces, Workspaces.Action discardRecords)
    implements RecoveryService {
  @Override
  public Verified verify(ImageReference version, Progress progress) throws IOException {
    Verified done = workspaces.call(each -> new VerifyVersion(each, progress).run(version));
    Outcome outcome = done.result().damaged().isEmpty() ? Outcome.PASSED : Outcome.FAILED;
    var check =
        new BackupCheck(
            BackupCheck.Kind.VERIFIED, done.version(), Instant.now(), outcome, "", null);
    new StoredBackups(workspaces).recordVerified(done.image(), check, progress);
    return done;
  }

  @Override
  public RemoveResult planByArrival(String name, Retention periods, long withinSeconds)
      throws IOException {
    ArrivalRetention policy = new ArrivalRetention(periods, Duration.ofSeconds(withinSeconds));
    List<CloudVersion> cloud = new StoredInspection(workspaces).cloudVersions(name);
    return workspaces.call(workspace -> new ArrivalExpiry(workspace, name).plan(policy, cloud));
  }

  @Override
  public void removeWithGrace(ImageReference version) throws IOException {
    workspaces.run(workspace -> new HistoryChanges(workspace).removeWithGrace(version));
  }

  @Override
  public ImageReference setProtected(ImageReference version, boolean isProtected)
      throws IOException {
    return workspaces.call(
        workspace -> new HistoryChanges(workspace).setProtected(version, isProtected));
  }

  @Override
  public ImageReference undelete(ImageReference version, Progress progress) throws IOException {
    return workspaces.call(workspace -> new Undelete(workspace, progress).run(version));
  }

  @Override
  public void purge(String name, List<Integer> versions) throws IOException {
    workspaces.run(workspace -> new RemovedVersions(workspace).purge(name, versions));
  }

  @Override
  public long acceptLostRecords() throws IOException {
    try {
      return workspaces.call(Hold::end);
    } catch (DamagedException e) {
      if (!e.file().startsWith(RecordFile.PREFIX)) {
        throw e;
      }
    } catch (CatalogDamagedException e) {
      DebugLog.retry("a lost record may keep the catalog from being rebuilt", e);
    }
    workspaces.runAlone(discardRecords);
    return workspaces.call(Hold::end);
  }
}
