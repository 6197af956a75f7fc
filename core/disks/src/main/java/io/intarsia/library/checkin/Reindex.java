package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.work.Budget;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionSizes;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.checkin.guide.Guides;
import io.intarsia.library.checkin.plan.ImagePlan;
import io.intarsia.library.checkin.plan.PlanOptions;
import io.intarsia.library.checkin.plan.Planner;
import io.intarsia.library.checkin.plan.RegionPlan;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.progress.ReadProgress;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.service.ManifestCopies;
import io.intarsia.library.view.DiskSession;
import io.intarsia.library.view.StoredDisk;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.Threads;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.InsertCounts;
import io.intarsia.store.Inserter;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.read.FrameCache;
import io.intarsia.store.verify.LossWalk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * Indexes a stored version again with the current readers. The disks are unchanged, and the
 * manifest becomes what a new check-in of them would write. If the current readers recognize
 * nothing more, the version is left as it is.
 */
public final class Reindex {
  private static final long CACHE_BYTES = Budget.scaled(64 << 20);

  private final Workspace workspace;
  private final VersionFinder.Found found;
  private final Progress progress;
  private final long startNanos = System.nanoTime();

  public Reindex(Workspace workspace, VersionFinder.Found found, Progress progress) {
    this.workspace = workspace;
    this.found = found;
    this.progress = progress;
  }

  /**
   * Reindexes, unless the current readers would produce the same result.
   *
   * @throws io.intarsia.library.error.NoSuchVersionException if the version was removed in the
   *     meantime
   * @throws io.intarsia.store.error.CondemnedException if gc repeatedly marked its data for
   *     deletion
   */
  public CheckInResult run() throws IOException {
    return workspace.storing(attempt -> {
      if (attempt > 1) {
        requireStillPresent(workspace.intactCatalog());
      }
      return reindexIfOutdated();
    });
  }

  private CheckInResult reindexIfOutdated() throws IOException {
    StoredImage image = StoredImage.of(workspace.objects(), found.manifest());
    Planner planner = storedPlanner(cachingReader());
    List<RegionPlan> surveyed = planner.survey();
    ImagePlan plan = planner.plan().withSectorBytes(sectorBytes());
    RegionPlan failed = ReaderCheck.lostListing(image, surveyed, plan.regions());
    if (failed != null) {
      return unchanged(plan)
          .withUnderstood(understood(image))
          .withNote(
              "%s was left unchanged, because %s would lose its file listing (%s)"
                  .formatted(found.name(), failed.region().name(), failed.problem()));
    }
    if (ReaderCheck.isUpToDate(image, plan.regions())) {
      // A plan does not count the files that snapshots share.
      return plan.regions().stream()
              .anyMatch(each ->
                  each.files() != null && each.files().contentOf().subvolumes().hasSubvolumes())
          ? unchanged(plan).withUnderstood(understood(image))
          : unchanged(plan);
    }
    return store(plan, AttachmentBytes.of(workspace, image), /* keepIfComplete= */ false);
  }

  private List<Understood> understood(StoredImage image) throws IOException {
    return Understood.of(image, workspace.catalog().fileSystems(found.version().id()));
  }

  private CheckInResult unchanged(ImagePlan plan) {
    ImageImport.Result same =
        new ImageImport.Result(found.manifest(), plan.regions(), 0, 0, BlockCounts.NONE, 0);
    return result(same, new InsertCounts(0, 0, 0, 0, 0));
  }

  /**
   * Reindexes unconditionally and stores anything missing, which restores lost trees. The version
   * keeps its ID if that makes it complete again.
   *
   * @throws io.intarsia.store.error.StoreException if the disks cannot be read in full
   */
  public void rebuild() throws IOException {
    Planner planner = storedPlanner(workspace.store().reader());
    planner.survey();
    store(planner.plan().withSectorBytes(sectorBytes()), attachments(), /* keepIfComplete= */ true);
  }

  /** Imports possibly identical disks, and keeps the result only if it restores lost objects. */
  public boolean rebuildFrom(List<ByteSource> disks, Set<Fingerprint> lost) throws IOException {
    ImagePlan plan = Planner.plan(disks, PlanOptions.exact());
    boolean mayShare =
        plan.regions().stream()
            .anyMatch(each -> each.files() != null && each.files().fileSystem().sharesExtents());
    boolean hasRestored = restoreObjects(plan, lost);
    if (mayShare && !isComplete()) {
      hasRestored |= restoreObjects(Planner.planWithoutSharing(disks), lost);
    }
    return hasRestored;
  }

  private boolean restoreObjects(ImagePlan plan, Set<Fingerprint> lost) throws IOException {
    try {
      List<Integer> sectors = sectorBytes();
      plan = sectors.size() == plan.disks().size() ? plan.withSectorBytes(sectors) : plan;
    } catch (StoreException e) {
      // The manifest with the sector size is lost. Assume the default, which almost all disks use.
    }
    ReadProgress reads = begin(plan);
    ExecutorService threads = Threads.start("reindex");
    try (Inserter inserter = workspace.store().inserter(threads)) {
      new ImageImport(plan, guides(plan), inserter, threads, reads)
          .reindex(List.of(), null, found.manifest());
      reads.end();
      for (Fingerprint object : lost) {
        if (inserter.known(object)) {
          inserter.seal();
          return true;
        }
      }
      return false;
    } finally {
      threads.shutdownNow();
    }
  }

  /** The inodes of a large directory are read in no order, from more frames than the heap holds. */
  private ChunkReader cachingReader() throws IOException {
    FrameCache frames = new FrameCache(CACHE_BYTES, DiskSession.TASK_PASSES);
    frames.useFiles();
    return workspace.store().reader(frames);
  }

  private Planner storedPlanner(ChunkReader reader) throws IOException {
    List<ByteSource> disks = new ArrayList<>();
    for (Fingerprint id : ImageManifest.get(workspace.objects(), found.manifest()).disks()) {
      StoredDisk disk = new StoredDisk(disks.size(), id, DiskManifest.get(workspace.objects(), id));
      disks.add(disk.open(found.name() + " " + disk.name(), reader));
    }
    return new Planner(disks, PlanOptions.exact());
  }

  private List<Integer> sectorBytes() throws IOException {
    List<Integer> sizes = new ArrayList<>();
    for (Fingerprint disk : ImageManifest.get(workspace.objects(), found.manifest()).disks()) {
      sizes.add(DiskManifest.get(workspace.objects(), disk).sectorBytes());
    }
    return sizes;
  }

  private List<Attachment> attachments() throws IOException {
    return ImageManifest.get(workspace.objects(), found.manifest()).attachments() == null
        ? List.of()
        : AttachmentBytes.of(workspace, StoredImage.of(workspace.objects(), found.manifest()));
  }

  /** The recipe of the image file, which depends only on the disk's content; null if it is lost. */
  private @Nullable Fingerprint keptFile() throws IOException {
    Fingerprint file = ImageManifest.get(workspace.objects(), found.manifest()).file();
    return file == null || workspace.store().reader().locate(file) == null ? null : file;
  }

  private CheckInResult store(ImagePlan plan, List<Attachment> attachments, boolean keepIfComplete)
      throws IOException {
    ReadProgress reads = begin(plan);
    ExecutorService threads = Threads.start("reindex");
    try (Inserter inserter = workspace.store().inserter(threads)) {
      ImageImport.Result imported =
          new ImageImport(plan, guides(plan), inserter, threads, reads)
              .reindex(attachments, keptFile(), found.manifest());
      inserter.seal();
      reads.end();
      if (!imported.manifest().equals(found.manifest()) && !(keepIfComplete && isComplete())) {
        commit(inserter, imported);
      }
      return result(imported, inserter.counts());
    } finally {
      threads.shutdownNow();
    }
  }

  private boolean isComplete() throws IOException {
    return !LossWalk.of(workspace.store()).walk(found.manifest());
  }

  private ReadProgress begin(ImagePlan plan) throws IOException {
    return ReadProgress.begin(
        progress, "reindexing " + found.name(), DataBytes.of(List.of(plan.bytes())));
  }

  /**
   * Uses the original check-in's guide, not the version itself, whose old chunking is being
   * replaced.
   */
  private Guides guides(ImagePlan plan) throws IOException {
    Version parent =
        found.version().derivedFrom() == null
            ? null
            : workspace.catalog().version(found.version().derivedFrom());
    return parent == null || parent.removedAt() != null
        ? Guides.none()
        : GuideChoice.of(workspace.objects(), parent, plan, workspace.store().header().chunkSize());
  }

  private void commit(Inserter inserter, ImageImport.Result imported) throws IOException {
    workspace.commit(
        inserter,
        catalog -> {
          requireStillPresent(catalog);
          return VersionRecord.of(
              new CatalogChange.VersionReplaced(
                  found.version().id(),
                  imported.manifest().toBytes(),
                  found.version().sizes(),
                  imported.fileSystems()));
        });
    ManifestCopies.save(workspace, imported.manifest());
  }

  private void requireStillPresent(Catalog catalog) throws IOException {
    Version now = catalog.version(found.version().id());
    if (now == null || !now.present()) {
      throw new NoSuchVersionException(found.name() + " was removed while it was being reindexed");
    }
  }

  private CheckInResult result(ImageImport.Result imported, InsertCounts counts) {
    VersionSizes sizes = found.version().sizes();
    return new CheckInResult(
        found.image().name(),
        found.number(),
        imported.manifest().toHex(),
        sizes.virtualBytes(),
        sizes.dataBytes(),
        imported.newFileBytes(),
        imported.newSkeletonBytes(),
        imported.blocks(),
        counts.newObjectBytes(),
        counts.storedBytes(),
        0,
        List.of(),
        (System.nanoTime() - startNanos) / 1e9,
        Understood.of(imported.regions()),
        List.of(),
        List.of(),
        0,
        false,
        List.of(),
        null);
  }
}
