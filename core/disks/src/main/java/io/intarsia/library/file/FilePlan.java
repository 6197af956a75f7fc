package io.intarsia.library.file;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.work.Budget;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.FileRuns;
import io.intarsia.library.manifest.FilePiece;
import io.intarsia.library.workspace.OrderedWork;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/** The parts of an image file that can be reconstructed from its disk, according to its format. */
final class FilePlan implements FileRuns {
  /** An eighth of the heap. Pieces beyond the limit are stored verbatim. */
  private final int maxPieces = (int) Math.min(16_000_000, Budget.capacity() / 8 / 64);

  private static final int BATCH = 64;

  private final List<FilePiece> runs = new ArrayList<>();
  private long start;

  private FilePlan() {}

  /** The pieces of an image file according to its map, in file order and without overlaps. */
  static List<FilePiece> of(DiskImage image, ByteSource file, ExecutorService threads)
      throws IOException {
    FilePlan plan = new FilePlan();
    image.visitRuns(plan);
    plan.runs.sort(Comparator.comparingLong(FilePiece::place));
    return withoutOverlaps(measured(plan.runs, file, threads));
  }

  @Override
  public void startAt(long offset) {
    start = offset;
  }

  @Override
  public void plain(long disk, long place, long length) {
    FilePiece last = runs.isEmpty() ? null : runs.getLast();
    if (last != null
        && last.packing().isNone()
        && last.end() == start + place
        && last.disk() + last.length() == disk) {
      runs.removeLast();
      runs.add(FilePiece.plain(last.place(), last.disk(), last.length() + length));
    } else {
      add(FilePiece.plain(start + place, disk, length));
    }
  }

  @Override
  public void deflated(
      long disk, int length, long place, int maxBytes, int windowBits, int memoryLevel) {
    var packing = new FilePiece.Packing(windowBits, memoryLevel);
    add(new FilePiece(start + place, maxBytes, disk, packing, length));
  }

  private void add(FilePiece piece) {
    if (runs.size() < maxPieces) {
      runs.add(piece);
    }
  }

  /** The pieces, with the actual lengths of the compressed ones. */
  private static List<FilePiece> measured(
      List<FilePiece> pieces, ByteSource file, ExecutorService threads) throws IOException {
    if (pieces.stream().allMatch(piece -> piece.packing().isNone())) {
      return pieces;
    }
    List<FilePiece> all = new ArrayList<>(pieces.size());

    try (OrderedWork<List<FilePiece>> work =
        new OrderedWork<>(threads, count -> 4 * count, all::addAll)) {
      for (int i = 0; i < pieces.size(); i += BATCH) {
        List<FilePiece> batch = pieces.subList(i, Math.min(pieces.size(), i + BATCH));
        work.submit(() -> measure(batch, file));
      }
      work.drain();
    }
    return all;
  }

  private static List<FilePiece> measure(List<FilePiece> pieces, ByteSource file)
      throws IOException {
    List<FilePiece> measured = new ArrayList<>(pieces.size());
    try (Inflater inflater = new Inflater(true)) {
      for (FilePiece piece : pieces) {
        if (piece.packing().isNone()) {
          measured.add(piece);
          continue;
        }
        long length = packedLength(inflater, file.read(piece.place(), (int) piece.length()), piece);
        if (length > 0) {
          measured.add(
              new FilePiece(piece.place(), length, piece.disk(), piece.packing(), piece.plain()));
        }
      }
    }
    return measured;
  }

  /** The length of a deflate stream; 0 if it is invalid or incomplete. */
  private static long packedLength(Inflater inflater, byte[] packed, FilePiece piece) {
    inflater.reset();
    inflater.setInput(packed);
    byte[] plain = new byte[(int) piece.plain() + 1];
    int done = 0;
    try {
      while (!inflater.finished() && done < plain.length) {
        int n = inflater.inflate(plain, done, plain.length - done);
        if (n == 0 && !inflater.finished()) {
          return 0;
        }
        done += n;
      }
    } catch (DataFormatException e) {
      return 0;
    }
    return inflater.finished() ? inflater.getBytesRead() : 0;
  }

  private static List<FilePiece> withoutOverlaps(List<FilePiece> pieces) {
    List<FilePiece> disjoint = new ArrayList<>(pieces.size());
    long end = 0;
    for (FilePiece piece : pieces) {
      if (piece.place() >= end) {
        disjoint.add(piece);
        end = piece.end();
      }
    }
    return disjoint;
  }
}
