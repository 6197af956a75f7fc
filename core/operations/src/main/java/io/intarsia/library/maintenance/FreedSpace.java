package io.intarsia.library.maintenance;

import io.intarsia.bytes.IoAction;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.gc.GcPlan;
import io.intarsia.store.gc.StoreGcResult;
import java.io.IOException;

/** Reports the space that gc freed, including in stores that retain deleted files for a time. */
final class FreedSpace {
  private final Workspace workspace;
  private final long keptBefore;

  /** Must be created before gc starts. */
  FreedSpace(Workspace workspace) throws IOException {
    this.workspace = workspace;
    this.keptBefore = workspace.store().location().keptBytes(); // opening upgrades the location
  }

  GcResult after(StoreGcResult done) throws IOException {
    StoreBackend location = workspace.location();
    IoAction trimming = JournalUpkeep.planTrimming(workspace);
    long orphanedBytes = location.collectObjects();
    trimming.run();
    if (location.host() != null) {
      workspace.reopenStore(); // gc's own session also delays deletions
      location.coordination().sweep();
    }
    long kept = location.keptBytes();
    return result(done, done.freedBytes() + orphanedBytes - (kept - keptBefore), false, kept);
  }

  static boolean retainsPacks(Workspace workspace) throws IOException {
    return workspace.location().host() != null && workspace.store().settings().gc().keepDays() > 0;
  }

  GcResult expected(GcPlan plan) throws IOException {
    StoreGcResult gc = plan.expected().gc();
    long kept = retainsPacks(workspace) ? gc.freedBytes() + plan.writtenBytes() : 0;
    return result(gc, gc.freedBytes() - kept, true, keptBefore + kept);
  }

  private static GcResult result(
      StoreGcResult gc, long freedBytes, boolean dryRun, long keptBytes) {
    return new GcResult(
        freedBytes,
        gc.waitingBytes(),
        gc.blockedBytes(),
        gc.rewrittenPacks(),
        dryRun,
        keptBytes,
        gc.deferredBytes());
  }
}
