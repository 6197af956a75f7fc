package io.intarsia.server.page;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.maintenance.LibraryStats;
import io.intarsia.library.overview.Overview;
import io.intarsia.library.overview.StoreUse;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.space.ImageSpace;
import io.intarsia.library.space.SpaceReport;
import io.intarsia.library.space.SpaceService;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;

/**
 * The view model of the store page.
 *
 * @param damaged versions with lost data
 * @param damagedPacks includes packs whose damage affects no version
 */
public record StoreState(
    Usage usage, SpaceReport space, List<ImageReference> damaged, int damagedPacks) {
  private static final int LARGEST = 12;

  static StoreState of(Visit visit) throws IOException {
    LibraryStats stats = visit.library().stats();
    Overview overview = visit.library().overview();
    StoreUse use = Objects.requireNonNull(overview.use());
    return new StoreState(
        Usage.of(stats, use), space(visit), overview.damaged(), use.damagedPacks());
  }

  /** An outdated measurement is shown while a new one runs, and if that fails. */
  static SpaceReport space(Visit visit) throws IOException {
    SpaceService service = visit.library().space();
    SpaceReport known = service.estimate();
    try {
      Callable<SpaceReport> measure = () -> service.measure(Progress.none());
      SpaceReport measured =
          known.estimated()
              ? BackgroundTasks.await(visit, SpaceReport.class, "space", 0, measure)
              : null;
      return measured == null ? known : measured;
    } catch (IOException e) {
      DebugLog.ignored("cannot measure the store", e);
      return known;
    }
  }

  public List<SpaceReport.Entry> largest() {
    return space.images().stream().limit(LARGEST).toList();
  }

  /** The sum of the images that are not among the largest. */
  public ImageSpace smaller() {
    List<ImageSpace> rest =
        space.images().stream().skip(LARGEST).map(SpaceReport.Entry::space).toList();
    return new ImageSpace(
        rest.stream().mapToLong(ImageSpace::exclusiveBytes).sum(),
        rest.stream().mapToLong(ImageSpace::sharedBytes).sum());
  }
}
