package io.intarsia.library.file;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.FilePiece;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.view.FileView;
import io.intarsia.library.workspace.OrderedWork;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.InvalidObjectException;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ExecutorService;

/** Reads a file back from the store and compares it with the original. */
record FileVerification(ByteSource file, FileView kept) {
  private static final int STEP_BYTES = 2 << 20;
  private static final Step HOLE = new Step(new byte[STEP_BYTES], Set.of());

  /** The original's SHA-256, and the offsets of the pieces that were not reproduced exactly. */
  record Result(Fingerprint sha256, Set<Long> mismatches) {}

  private record Step(byte[] bytes, Set<Long> mismatches) {}

  /** Throws {@link LibraryException} if verbatim bytes differ, since the file has then changed. */
  Result run(ExecutorService threads, Progress progress) throws IOException {
    MessageDigest digest = MessageDigests.sha256();
    Set<Long> mismatches = new HashSet<>();

    progress.begin("reading back " + kept.description(), file.size());
    OrderedWork.Taker<Step> taker =
        step -> {
          digest.update(step.bytes);
          mismatches.addAll(step.mismatches);
          progress.advance(step.bytes.length);
        };
    try (OrderedWork<Step> work =
        new OrderedWork<>(
            threads, count -> OrderedWork.withBuffers(2 * count, 2 * STEP_BYTES), taker)) {
      for (long at = 0; at < file.size(); at += STEP_BYTES) {
        long from = at;
        int length = (int) Math.min(STEP_BYTES, file.size() - at);
        work.submit(() -> compare(from, length));
      }
      work.drain();
    }
    progress.end();
    return new Result(Fingerprint.read(digest.digest(), 0), mismatches);
  }

  private Step compare(long from, int length) throws IOException {
    long end = from + length;
    if (length == STEP_BYTES && file.nextData(from) >= end && kept.nextData(from) >= end) {
      return HOLE;
    }
    byte[] bytes = file.read(from, length);
    return new Step(bytes, isSame(from, bytes, 0, length) ? Set.of() : mismatches(from, bytes));
  }

  private boolean isSame(long place, byte[] bytes, int from, int length) throws IOException {
    byte[] rebuilt = new byte[length];
    try {
      kept.readNow(place, rebuilt, 0, length);
    } catch (InvalidObjectException e) {
      return false; // a block that another program compresses to another length
    }
    return Arrays.equals(bytes, from, from + length, rebuilt, 0, length);
  }

  private Set<Long> mismatches(long start, byte[] bytes) throws IOException {
    Set<Long> mismatches = new HashSet<>();
    long end = start + bytes.length;
    FilePiece piece = kept.nextPiece(start);
    while (piece != null && piece.place() < end) {
      long from = Math.max(start, piece.place());
      int length = (int) (Math.min(end, piece.end()) - from);
      if (!isSame(from, bytes, (int) (from - start), length)) {
        mismatches.add(piece.place());
      }
      piece = kept.nextPiece(piece.end());
    }
    if (mismatches.isEmpty()) {
      throw new LibraryException(
          file.description() + " changed while it was being read; nothing was checked in");
    }
    return mismatches;
  }
}
