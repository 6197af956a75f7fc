package io.intarsia.library;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.attempt.PatchTimers;
import io.intarsia.library.attempt.RunSummaries;
import io.intarsia.library.maintenance.CountStats;
import io.intarsia.library.maintenance.LibraryStats;
import io.intarsia.library.overview.CloudOffers;
import io.intarsia.library.overview.Overview;
import io.intarsia.library.overview.UsageHistory;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/** The part of {@link LocalLibrary} that summarizes the store. */
interface LocalReports extends LocalPart {
  @Override
  default List<RunSummaries.Summary> patchSummaries(Instant now) throws IOException {
    return workspaces().call(workspace -> new RunSummaries(workspace).list(now));
  }

  @Override
  default List<ImageReference> versionsOfUnfinishedPatches(Instant now) throws IOException {
    return workspaces().call(workspace -> new RunSummaries(workspace).unfinished(now));
  }

  @Override
  default List<PatchTimers.Stopped> stoppedPatchTimers(Instant now) throws IOException {
    return workspaces().call(workspace -> new PatchTimers(workspace).stopped(now));
  }

  @Override
  default Overview overview() throws IOException {
    return workspaces().call(workspace -> Overview.of(workspace, workspaces().reports()));
  }

  @Override
  default CloudOffers cloudOffers(List<String> images) throws IOException {
    return CloudOffers.of(workspaces(), images);
  }

  @Override
  default <T> T cached(Object name, IoSupplier<T> report) throws IOException {
    return workspaces()
        .call(workspace -> workspaces().reports().get(workspace, name, "", _ -> report.get()));
  }

  @Override
  default void recordUsage() {
    try {
      workspaces().run(UsageHistory::record);
    } catch (IOException e) {
      DebugLog.ignored("cannot record the store's usage", e);
      // the next call tries again
    }
  }

  @Override
  default LibraryStats stats() throws IOException {
    return asAdministrator()
        .call(workspace -> CountStats.of(workspace, new DirectoryOperations(this).usage()));
  }
}
