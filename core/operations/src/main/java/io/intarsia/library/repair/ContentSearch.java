package io.intarsia.library.repair;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.checkin.cut.BatchPlanner;
import io.intarsia.library.checkin.cut.CutBatch;
import io.intarsia.library.checkin.cut.Cutter;
import io.intarsia.library.checkin.cut.FileHashing;
import io.intarsia.library.checkin.cut.Piece;
import io.intarsia.library.checkin.guide.Guide;
import io.intarsia.library.checkin.plan.ImagePlan;
import io.intarsia.library.checkin.plan.PlanOptions;
import io.intarsia.library.checkin.plan.Planner;
import java.io.IOException;
import java.util.List;

/** Searches for missing chunks by chunking an image's files and skeleton again. */
record ContentSearch(MissingChunks wanted, int chunkSize) {
  private static final int BATCH_BYTES = 1 << 20;

  /** Reads all of an image's disks. */
  void search(List<ByteSource> disks) throws IOException {
    ImagePlan plan = Planner.plan(disks, PlanOptions.exact());
    Cutter cutter =
        new Cutter(
            plan.bytes(), plan.contents(), chunkSize, wanted.fingerprints(), FileHashing.NONE);
    int batchBytes = Math.max(BATCH_BYTES, 2 * chunkSize);
    byte[] buffer = new byte[batchBytes];
    new BatchPlanner(
            plan,
            Guide.none(),
            chunkSize,
            batchBytes,
            batch -> {
              if (!wanted.isEmpty()) {
                take(cutter.cut(batch, buffer));
              }
            })
        .run();
  }

  private void take(CutBatch cut) throws IOException {
    for (List<Piece> pieces : cut.pieces()) {
      for (Piece piece : pieces) {
        if (piece.fingerprint() != null) {
          wanted.take(piece.fingerprint(), cut.buffer(), piece.bufferOffset(), piece.chunkLength());
        }
      }
    }
  }
}
