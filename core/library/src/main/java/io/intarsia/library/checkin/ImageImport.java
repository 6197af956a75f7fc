package io.intarsia.library.checkin;

import io.intarsia.formats.image.Attachment;
import io.intarsia.library.checkin.assemble.ImageAssembler;
import io.intarsia.library.checkin.base.BaseDisk;
import io.intarsia.library.checkin.cut.BatchPlanner;
import io.intarsia.library.checkin.cut.Cutter;
import io.intarsia.library.checkin.guide.Guides;
import io.intarsia.library.checkin.plan.ImagePlan;
import io.intarsia.library.checkin.plan.PlacePlan;
import io.intarsia.library.progress.ReadProgress;
import io.intarsia.store.Inserter;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/** Stores a planned image: pieces, contents, block maps, trees, manifests. */
final class ImageImport {
  private static final int BATCH_BYTES = 1 << 20;

  private ImageImport() {}

  /**
   * What came of it.
   *
   * @param manifest fingerprint of the image's manifest
   * @param places with all problems that were met
   * @param blocks what was found in other chunks
   * @param mappedBytes bytes of the disks that are not zeros
   */
  record Result(
      Fingerprint manifest,
      List<PlacePlan> places,
      long newFileBytes,
      long newSkeletonBytes,
      BlockCounts blocks,
      long mappedBytes) {}

  /**
   * @param file recipe of the image file, or null
   * @param base from which what did not change is taken, or null
   */
  static Result run(
      ImagePlan plan,
      List<Attachment> attachments,
      @Nullable Fingerprint file,
      Guides guides,
      @Nullable BaseDisk base,
      Inserter inserter,
      int chunkSize,
      ExecutorService threads,
      ReadProgress progress)
      throws IOException {
    int batchBytes = Math.max(BATCH_BYTES, 2 * chunkSize);
    ImageAssembler assembler = new ImageAssembler(inserter, plan, guides, base, chunkSize);
    Cutter cutter =
        new Cutter(progress.of(plan.bytes()), plan.contents(), chunkSize, inserter.fingerprints());
    try (Pipeline pipeline = new Pipeline(cutter, assembler, threads, batchBytes)) {
      new BatchPlanner(plan, guides.blocks(), base, chunkSize, batchBytes, pipeline::submit).run();
      pipeline.drain();
    }
    assembler.attach(attachments);
    inserter.sealChunks();
    Fingerprint manifest = assembler.finish(file);
    return new Result(
        manifest,
        assembler.places(),
        assembler.newFileBytes(),
        assembler.newSkeletonBytes(),
        new BlockCounts(assembler.matchedBlocks(), assembler.loadedFrames()),
        assembler.mappedBytes());
  }
}
