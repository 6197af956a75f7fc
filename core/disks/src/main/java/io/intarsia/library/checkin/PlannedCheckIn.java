package io.intarsia.library.checkin;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Budget;
import io.intarsia.bytes.work.WorkerPool;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionSizes;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.library.checkin.base.BaseDisk;
import io.intarsia.library.checkin.chunk.FileHashing;
import io.intarsia.library.checkin.guide.Guides;
import io.intarsia.library.checkin.plan.DiskRegion;
import io.intarsia.library.checkin.plan.FullListing;
import io.intarsia.library.checkin.plan.FullListing.Reason;
import io.intarsia.library.checkin.plan.ImagePlan;
import io.intarsia.library.checkin.plan.PlanLimits;
import io.intarsia.library.checkin.plan.PlanOptions;
import io.intarsia.library.checkin.plan.RegionPlan;
import io.intarsia.library.checkin.plan.RemappedRanges;
import io.intarsia.library.checkin.unchanged.FailedListings;
import io.intarsia.library.file.KeepFile;
import io.intarsia.library.manifest.FileRecipe;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.progress.ReadProgress;
import io.intarsia.library.view.ContentDigests;
import io.intarsia.library.view.DiskSession;
import io.intarsia.library.workspace.Threads;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.InsertCounts;
import io.intarsia.store.Inserter;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.CondemnedException;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/** Plans an image's files and stores it, for every strategy except {@code PATCH_BLOCKS}. */
final class PlannedCheckIn {
  private static final int MIN_READERS = 8;

  private final CheckInContext context;
  private final CheckInStrategy strategy;
  private final Workspace workspace;
  private final CheckInRequest request;
  private final DiskImage image;
  private final Progress progress;
  private final FailedListings failed;

  /** Guides the chunking even if the strategy references none of its data. */
  private final @Nullable ChangedBase base;

  private boolean isTruncated;

  PlannedCheckIn(CheckInContext context, CheckInStrategy strategy) {
    this.context = context;
    this.strategy = strategy;
    this.workspace = context.workspace();
    this.request = context.request();
    this.image = context.image();
    this.progress = context.progress();
    this.base = context.base();
    this.failed = new FailedListings(workspace, PlanLimits.maxFiles(), Instant.now());
  }

  CheckInResult run() throws IOException {
    try (Planning planning = planning(context.planOptions())) {
      VersionId derivedFrom = context.derivedFrom();
      workspace
          .permissions()
          .requireCheckIn(request.name(), workspace.catalog().image(request.name()));
      workspace.store(); // opens while the planner runs
      Truncation truncation = planning.truncation();
      isTruncated = truncation.isFound();
      CheckInResult same =
          strategy == CheckInStrategy.FULL_UNLESS_IDENTICAL
              ? reuseIdentical(planning, derivedFrom)
              : null;
      return truncation.explain(same != null ? same : store(planning, derivedFrom));
    } finally {
      if (base != null) {
        DiskSession.endTask();
      }
    }
  }

  private VersionCommit versionCommit(@Nullable VersionId derivedFrom, VersionCommit.Stored stored)
      throws IOException {
    return context.versionCommit(
        derivedFrom, isTruncated, Understood.isNothing(stored.understood()));
  }

  private Planning planning(PlanOptions options) throws IOException {
    ChangedBase known = strategy.referencesBase() ? base : null;
    return known == null
        ? new Planning(image.disks(), options)
        : new Planning(image.disks(), options, known.reuseFinder(failed), known::changedBytes);
  }

  /** Reuses a stored version with identical disks, if there is one. */
  private @Nullable CheckInResult reuseIdentical(Planning planning, @Nullable VersionId derivedFrom)
      throws IOException {
    SameVersion same =
        new SameVersion.Search(
                workspace,
                image.disks(),
                sectorSizes(),
                planning,
                progress,
                workspace.store().bulkReader())
            .find(request.name(), derivedFrom);
    if (same == null) {
      return null;
    }
    context.unchanged().run();
    VersionCommit.Stored stored = same.stored(workspace.catalog(), planning.dataBytes());
    boolean hasFile = ImageManifest.get(workspace.objects(), stored.manifest()).file() != null;
    try {
      return request.keepFile() || hasFile
          ? commitWithFile(derivedFrom, stored, same::requireStillPresent)
          : versionCommit(derivedFrom, stored).commit(null, stored, same::requireStillPresent);
    } catch (SameVersion.GoneException | CondemnedException e) {
      return null;
    }
  }

  private CheckInResult store(Planning planning, @Nullable VersionId derivedFrom)
      throws IOException {
    ImagePlan first = planning.plan();
    failed.lowerLimit(PlanLimits.maxFiles());
    if (first.remapped() != null) {
      try {
        return store(
            planning, first.withSectorBytes(sectorSizes()), derivedFrom, planning.dataBytes());
      } catch (StoreException e) {
        DebugLog.retry("cannot reuse the stored version", e);
        // Part of the stored version is missing or damaged, so plan and read everything.
        first = planning.planAll();
      }
    }
    ImagePlan plan = first.withSectorBytes(sectorSizes());
    long dataBytes = Math.max(0, planning.dataBytes() - plan.droppedBytes());
    return workspace.storing(_ -> store(planning, plan, derivedFrom, dataBytes));
  }

  /** The sector sizes to record in the disk manifests; 0 for the default of 512 bytes. */
  private List<Integer> sectorSizes() throws IOException {
    List<Integer> sizes = new ArrayList<>();
    for (int stated : image.sectorBytes()) {
      int bytes = stated == 0 && base != null ? base.sectorBytes(sizes.size()) : stated;
      sizes.add(bytes == 512 ? 0 : bytes);
    }
    return sizes;
  }

  private CheckInResult store(
      Planning planning, ImagePlan plan, @Nullable VersionId derivedFrom, long dataBytes)
      throws IOException {
    ReadProgress reads = ReadProgress.begin(progress, "checking in " + request.name(), dataBytes);
    ExecutorService threads =
        WorkerPool.ofOperation("check-in", Budget.OPERATION_BYTES + plan.heapBytes());
    try (Inserter inserter = workspace.store().inserter(threads);
        ExecutorService readers = readers()) {
      Guides guides = guides(plan, derivedFrom, inserter.chunkSize());
      ImageImport.Result imported =
          new ImageImport(plan, guides, inserter, readers == null ? threads : readers, reads)
              .checkIn(image.attachments(), baseDisk(plan, guides, inserter), fileHashing());
      context.unchanged().run();
      inserter.seal();
      reads.end();
      if (context.planOptions().equals(PlanOptions.exact())) {
        failed.save(imported.manifest(), planning.survey(), imported.regions());
      }
      VersionCommit.Stored stored =
          stored(inserter, plan, imported, dataBytes(plan, imported, dataBytes));
      CheckInResult result =
          request.keepFile()
              ? commitWithFile(derivedFrom, stored, _ -> {})
              : versionCommit(derivedFrom, stored).commit(inserter, stored, _ -> {});
      return result.withFullListings(fullListings(plan));
    } finally {
      threads.shutdownNow();
    }
  }

  /**
   * Derived from the plan, so that no cause can be silent. A squashfs file is left out if the file
   * system around it is included.
   */
  private List<FullListing> fullListings(ImagePlan plan) {
    Map<String, FullListing> listings = new LinkedHashMap<>();
    for (RegionPlan each : plan.regions()) {
      RegionPlan.FilePlan files = each.files();
      DiskRegion region = each.region();
      boolean isImplied =
          region instanceof DiskRegion.OfFile file && listings.containsKey(file.around().name());
      if (files != null && files.unchanged() == null && !isImplied) {
        listings.put(
            region.name(),
            new FullListing(region.name(), files.fileSystem().type(), whyInFull(plan, region)));
      }
    }
    return List.copyOf(listings.values());
  }

  private Reason whyInFull(ImagePlan plan, DiskRegion region) {
    if (base == null) {
      return Reason.FULL_READ;
    }
    return strategy.referencesBase() ? base.whyInFull(plan, region) : Reason.BASE_UNREADABLE;
  }

  private FileHashing fileHashing() {
    if (image instanceof MachineImage machine && machine.isBackup()) {
      return FileHashing.EXCEPT_LARGE;
    }
    boolean isLocalFile = request.file() != null && !context.file().isRemote();
    boolean mayLag = isLocalFile && base == null && !request.ignoreWriters();
    return new FileHashing(Long.MAX_VALUE, mayLag, new ContentDigests(workspace));
  }

  /** Threads that keep several requests in flight; null if the disks read ahead themselves. */
  private @Nullable ExecutorService readers() {
    if (!(image instanceof MachineImage machine && machine.isDirect())) {
      return null;
    }
    machine.planned();
    DiskSession.endTask(); // the plan is done with the stored metadata
    return Threads.start("read", Math.max(MIN_READERS, Budget.threads()));
  }

  /** Commits disks that are already stored, but with a different image file or none. */
  private CheckInResult commitWithFile(
      @Nullable VersionId derivedFrom,
      VersionCommit.Stored stored,
      VersionCommit.Condition condition)
      throws IOException {
    ExecutorService threads = Threads.start("image file");
    try {
      KeepFile keepFile = new KeepFile(workspace.store(), image, context.file(), threads, progress);
      FileRecipe recipe = request.keepFile() ? keepFile.run(stored.manifest()) : null;
      context.unchanged().run();
      try (Inserter inserter = workspace.store().inserter(threads)) {
        Fingerprint manifest =
            ImageManifest.get(workspace.objects(), stored.manifest())
                .withFile(recipe == null ? null : recipe.put(inserter::putObject))
                .put(inserter::putObject);
        inserter.seal();
        InsertCounts more = KeepFile.sum(keepFile.counts(), inserter.counts());
        return versionCommit(derivedFrom, stored)
            .commit(inserter, stored.with(manifest, more, keepFile.notes()), condition);
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private @Nullable BaseDisk baseDisk(ImagePlan plan, Guides guides, Inserter inserter)
      throws IOException {
    if (base == null || !strategy.referencesBase()) {
      return null;
    }
    if (strategy == CheckInStrategy.INCREMENTAL) {
      base.rechunkNewlyListed(plan);
      return base.disk(plan, guides, inserter::known);
    }
    inserter.allowLostReferences();
    return base.disk(plan, guides, _ -> true);
  }

  private long dataBytes(ImagePlan plan, ImageImport.Result imported, long read)
      throws IOException {
    if (base == null) {
      return read;
    }
    RemappedRanges remapped = plan.remapped();
    long unchanged = remapped == null ? 0 : base.unchangedBytes(remapped.ranges());
    return Math.min(plan.bytes().size(), imported.mappedBytes() + unchanged);
  }

  private Guides guides(ImagePlan plan, @Nullable VersionId derivedFrom, int chunkSize)
      throws IOException {
    return base != null
        ? base.guides(plan, chunkSize)
        : GuideChoice.choose(
            workspace.readable(workspace.catalog()),
            workspace.objects(),
            request.name(),
            derivedFrom,
            plan,
            chunkSize);
  }

  private static VersionCommit.Stored stored(
      Inserter inserter, ImagePlan plan, ImageImport.Result imported, long dataBytes) {
    InsertCounts counts = inserter.counts();
    VersionSizes sizes =
        new VersionSizes(
            plan.bytes().size(),
            dataBytes,
            imported.newFileBytes(),
            imported.newSkeletonBytes(),
            counts.newObjectBytes(),
            counts.storedBytes());
    return new VersionCommit.Stored(
        imported.manifest(),
        sizes,
        imported.blocks(),
        imported.fileSystems(),
        Understood.of(imported.regions()),
        plan.droppedBytes(),
        plan.dropped(),
        List.of());
  }
}
