package io.intarsia.library.checkin.chunk;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.bytes.Zeros;
import io.intarsia.bytes.debug.WorkCounter;
import io.intarsia.bytes.sha256.Sha256Batch;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.library.checkin.plan.DiskContents;
import io.intarsia.library.checkin.plan.DiskReads;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.frame.Fingerprints;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Reads runs and splits them into chunks. Thread-safe. */
public record Chunker(
    ByteSource disk, DiskContents contents, int chunkSize, Fingerprints fingerprints) {
  /**
   * Chunks a batch into a buffer of at least the runs' total {@link Run#bufferBytes}. An unreadable
   * content run yields no pieces.
   */
  public ChunkedBatch split(Batch batch, byte[] buffer) throws IOException {
    readDisk(batch, buffer);
    Iterator<Fingerprint> found = fingerprintGuided(batch, buffer).iterator();
    PendingPieces pending = new PendingPieces(buffer);
    List<List<Piece>> pieces = new ArrayList<>(batch.runs().size());
    int at = 0;
    for (Run run : batch.runs()) {
      pieces.add(
          switch (run) {
            case Run.ContentRun content -> splitContent(content, buffer, at, pending);
            case Run.ContentHole hole -> List.of(Piece.zeros(hole.offset(), hole.length()));
            case Run.GapRun gap -> splitOnGrid(gap, buffer, at, new ArrayList<>(1), pending);
            case Run.GapHole hole -> List.of(Piece.zeros(hole.disk(), hole.length()));
            case Run.GuidedRun guided -> splitGuided(guided, found.next(), buffer, at, pending);
            case Run.KnownChunks known -> known(known);
            case Run.KnownContent _, Run.SharedChunks _, Run.KnownGap _, Run.UnchangedSegments _ ->
                List.of();
          });
      at += run.bufferBytes();
    }
    WorkCounter.HASHED_BYTES.add(at);
    pending.finish(fingerprints);
    return new ChunkedBatch(batch, pieces, buffer);
  }

  /** Reads the parts of a batch that are stored in place on the disk. */
  private void readDisk(Batch batch, byte[] buffer) throws IOException {
    DiskReads reads = new DiskReads(disk, buffer);
    int at = 0;
    for (Run run : batch.runs()) {
      switch (run) {
        case Run.ContentRun content -> {
          if (!contents.isIndirect(content.content())) {
            contents.read(content.content(), content.offset(), reads, at, content.length());
          }
        }
        case Run.GapRun gap -> reads.add(gap.disk(), at, gap.length());
        case Run.GuidedRun guided -> reads.add(guided.chunk().disk(), at, guided.bufferBytes());
        case Run.ContentHole _,
            Run.GapHole _,
            Run.KnownContent _,
            Run.KnownChunks _,
            Run.SharedChunks _,
            Run.KnownGap _,
            Run.UnchangedSegments _ -> {}
      }
      at += run.bufferBytes();
    }
    reads.finish();
  }

  private List<Piece> known(Run.KnownChunks run) {
    List<Piece> pieces = new ArrayList<>(run.chunks().size());
    long end = run.offset() + run.length();
    long pos = run.offset();
    for (Fingerprint chunk : run.chunks()) {
      int length = (int) Math.min(chunkSize, end - pos);
      pieces.add(Piece.known(pos, length, chunk));
      pos += length;
    }
    return pieces;
  }

  private List<Piece> splitContent(Run.ContentRun run, byte[] buffer, int at, PendingPieces pending)
      throws IOException {
    if (contents.isIndirect(run.content()) && !readIndirect(run, buffer, at)) {
      return List.of();
    }
    List<Piece> pieces = new ArrayList<>(run.length() / chunkSize + 1);
    long size = contents.size(run.content());
    for (int done = 0; done < run.length(); done += chunkSize) {
      int length = Math.min(chunkSize, run.length() - done);
      long offset = run.offset() + done;
      if (Zeros.isZero(buffer, at + done, length)) {
        pieces.add(Piece.zeros(offset, length));
      } else {
        pending.add(pieces, offset, length, at + done, length == size);
      }
    }
    return pieces;
  }

  /**
   * Reads a content through its file system. If that fails, it is recorded and stored as blocks
   * only.
   */
  private boolean readIndirect(Run.ContentRun run, byte[] buffer, int at) throws IOException {
    try {
      contents.read(run.content(), run.offset(), buffer, at, run.length());
      WorkCounter.UNPACKED_BYTES.add(run.length());
      return true;
    } catch (MalformedException | UnsupportedException | OutOfRangeException | RuntimeException e) {
      contents.fail(run.content(), e);
      return false;
    }
  }

  /** The fingerprints of the data that now lies where the guide had its chunks, in run order. */
  private List<Fingerprint> fingerprintGuided(Batch batch, byte[] buffer) {
    Sha256Batch hashes = new Sha256Batch(buffer);
    int at = 0;
    for (Run run : batch.runs()) {
      if (run instanceof Run.GuidedRun guided) {
        hashes.add(at, guided.chunk().length());
      }
      at += run.bufferBytes();
    }
    return fingerprints.ofDigests(hashes.digests());
  }

  private List<Piece> splitGuided(
      Run.GuidedRun run, Fingerprint found, byte[] buffer, int at, PendingPieces pending) {
    long start = run.chunk().disk();
    int chunkLength = run.chunk().length();
    List<Piece> pieces = new ArrayList<>();
    long pos = run.from();
    if (found.equals(run.chunk().fingerprint()) || run.isOneCell()) {
      int from = (int) (pos - start);
      long length = Math.min(run.to(), start + chunkLength) - pos;
      pieces.add(
          Zeros.isZero(buffer, at + from, (int) length)
              ? Piece.zeros(pos, length)
              : new Piece(pos, length, found, from, at, chunkLength, null));
      pos += length;
    }
    Run.GapRun rest = new Run.GapRun(pos, (int) (run.to() - pos), run.grid());
    return splitOnGrid(rest, buffer, at + (int) (pos - start), pieces, pending);
  }

  /** Appends the run's cells to {@code pieces}, and returns that list. */
  private static List<Piece> splitOnGrid(
      Run.GapRun run, byte[] buffer, int at, List<Piece> pieces, PendingPieces pending) {
    long end = run.disk() + run.length();
    long zerosFrom = run.disk();
    for (long offset = run.disk(); offset < end; ) {
      int length = (int) (Math.min(end, run.grid().boundaryAtOrAfter(offset + 1)) - offset);
      int cellAt = at + (int) (offset - run.disk());
      if (!Zeros.isZero(buffer, cellAt, length)) {
        if (zerosFrom < offset) {
          pieces.add(Piece.zeros(zerosFrom, offset - zerosFrom));
        }
        pending.add(pieces, offset, length, cellAt, false);
        zerosFrom = offset + length;
      }
      offset += length;
    }
    if (zerosFrom < end) {
      pieces.add(Piece.zeros(zerosFrom, end - zerosFrom));
    }
    return pieces;
  }
}
