package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import io.intarsia.catalog.VersionFileSystem;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.checkin.assemble.ImageAssembler;
import io.intarsia.library.checkin.base.BaseDisk;
import io.intarsia.library.checkin.chunk.BatchPlanner;
import io.intarsia.library.checkin.chunk.Chunker;
import io.intarsia.library.checkin.chunk.FileHashing;
import io.intarsia.library.checkin.guide.Guides;
import io.intarsia.library.checkin.plan.DenseSource;
import io.intarsia.library.checkin.plan.DiskRegion;
import io.intarsia.library.checkin.plan.ImagePlan;
import io.intarsia.library.checkin.plan.RegionPlan;
import io.intarsia.library.progress.ReadProgress;
import io.intarsia.store.Inserter;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/** Stores a planned image: pieces, contents, block maps, trees, manifests. */
record ImageImport(
    ImagePlan plan,
    Guides guides,
    Inserter inserter,
    ExecutorService threads,
    ReadProgress progress) {
  private static final int BATCH_BYTES = 1 << 20;

  /**
   * The result of an import.
   *
   * @param manifest the fingerprint of the image manifest
   * @param regions the regions, with all problems found
   * @param blocks the blocks found inside other chunks
   * @param mappedBytes the non-zero bytes of the disks
   */
  record Result(
      Fingerprint manifest,
      List<RegionPlan> regions,
      long newFileBytes,
      long newSkeletonBytes,
      BlockCounts blocks,
      long mappedBytes) {

    /** The file systems to record in the catalog. Those inside files have no disk of their own. */
    List<VersionFileSystem> fileSystems() {
      List<VersionFileSystem> found = new ArrayList<>();
      for (RegionPlan plan : regions) {
        RegionPlan.FilePlan files = plan.files();
        if (files != null && !(plan.region() instanceof DiskRegion.OfFile)) {
          FileSystem fs = files.fileSystem();
          DiskRegion region = plan.region();
          String name =
              region instanceof DiskRegion.OfPartition at ? at.partition().name() : region.name();
          found.add(
              new VersionFileSystem(region.disk(), name, fs.type(), fs.uuid(), files.fileCount()));
        }
      }
      return found;
    }
  }

  /** Stores a new version. The base is optional. */
  Result checkIn(List<Attachment> attachments, @Nullable BaseDisk base, FileHashing hashing)
      throws IOException {
    ImageAssembler assembler = storeChunks(attachments, base, hashing);
    return result(assembler.finish(null, null), assembler);
  }

  /** Stores a version again, given its file's recipe, if any, and the manifest to reproduce. */
  Result reindex(List<Attachment> attachments, @Nullable Fingerprint file, Fingerprint before)
      throws IOException {
    ImageAssembler assembler = storeChunks(attachments, null, FileHashing.ALL);
    return result(assembler.finish(file, before), assembler);
  }

  private ImageAssembler storeChunks(
      List<Attachment> attachments, @Nullable BaseDisk base, FileHashing hashing)
      throws IOException {
    int chunkSize = inserter.chunkSize();
    int batchBytes = Math.max(BATCH_BYTES, 2 * chunkSize);
    ImageAssembler assembler =
        new ImageAssembler(inserter, plan, guides, base, hashing, chunkSize, threads);
    ByteSource disk = base == null ? plan.bytes() : new DenseSource(plan.bytes());
    Chunker chunker =
        new Chunker(progress.of(disk), plan.contents(), chunkSize, inserter.fingerprints());
    try (DeltaBasePlan bases = DeltaBasePlan.start(plan, guides.files(), base);
        Pipeline pipeline = new Pipeline(chunker, assembler, threads, batchBytes)) {
      BatchPlanner.BatchConsumer submit =
          batch -> {
            bases.reach(batch);
            pipeline.submit(batch);
          };
      new BatchPlanner(plan, guides.blocks(), base, hashing, chunkSize, batchBytes, submit).run();
      pipeline.drain();
    }
    assembler.attach(attachments);
    inserter.sealChunks();
    return assembler;
  }

  private static Result result(Fingerprint manifest, ImageAssembler assembler) {
    return new Result(
        manifest,
        assembler.regions(),
        assembler.newFileBytes(),
        assembler.newSkeletonBytes(),
        new BlockCounts(assembler.matcher().matchedBlocks(), assembler.matcher().loadedFrames()),
        assembler.mappedBytes());
  }
}
