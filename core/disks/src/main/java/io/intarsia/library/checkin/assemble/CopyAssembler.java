package io.intarsia.library.checkin.assemble;

import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.bytes.Zeros;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.library.checkin.base.BaseDisk;
import io.intarsia.library.checkin.chunk.Piece;
import io.intarsia.library.checkin.chunk.Run;
import io.intarsia.library.checkin.plan.Allowances;
import io.intarsia.library.checkin.plan.DiskContents;
import io.intarsia.library.checkin.plan.ImagePlan;
import io.intarsia.library.checkin.plan.SharedData;
import io.intarsia.library.checkin.plan.Sharing;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.store.frame.Fingerprints;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Supplies partial copies with the chunks of their originals, which it keeps until the last copy
 * has begun. Chunks that an original cannot supply, because it is damaged or huge, are read from
 * the copy.
 */
final class CopyAssembler {
  private static final byte[] NOT_READ = {};

  private final ContentAssembler assembler;
  private final DiskContents contents;
  private final Sharing sharing;
  private final @Nullable BaseDisk base;
  private final Fingerprints fingerprints;
  private final int chunkSize;
  private final Map<Integer, ChunkTable> originals = new HashMap<>();
  private int current = -1;
  private ChunkTable original;
  private long readableBytes;

  CopyAssembler(
      ContentAssembler assembler,
      ImagePlan plan,
      @Nullable BaseDisk base,
      Fingerprints fingerprints,
      int chunkSize) {
    this.assembler = assembler;
    this.contents = plan.contents();
    this.sharing = contents.sharing();
    this.base = base;
    this.fingerprints = fingerprints;
    this.chunkSize = chunkSize;
    this.original = new ChunkTable(chunkSize);
    this.readableBytes = Allowances.Kind.DECOMPRESSED.limit(plan.bytes().size());
  }

  /** Passes on the next pieces of any content. */
  void pieces(int content, List<Piece> pieces, byte[] buffer) throws IOException {
    begin(content);
    assembler.pieces(content, pieces, buffer);
    if (!sharing.copiesOf(content).isEmpty() && contents.failure(content) == null) {
      ChunkTable table = originals.computeIfAbsent(content, _ -> new ChunkTable(chunkSize));
      pieces.forEach(piece -> table.add(piece.offset(), piece.length(), piece.fingerprint()));
    }
  }

  void shared(Run.SharedChunks run) throws IOException {
    begin(run.content());
    long end = run.offset() + run.length();
    for (long pos = run.offset(); pos < end && contents.failure(current) == null; ) {
      Piece known = original.piece(pos, end);
      pos += known == null ? read(pos, end) : add(known, NOT_READ);
    }
    if (contents.failure(current) != null) {
      assembler.pieces(current, List.of(), NOT_READ);
    }
  }

  private void begin(int content) throws IOException {
    SharedData shared = content == current ? null : sharing.of(content);
    current = content;
    if (shared instanceof SharedData.Stored stored) {
      original = load(stored.original());
    } else if (shared instanceof SharedData.Planned(int number, _)) {
      ChunkTable table = originals.remove(number);
      original = table == null ? load(assembler.ids().get(number)) : table;
      if (sharing.copiesOf(number).getLast() != content) {
        originals.put(number, original);
      }
    }
  }

  private ChunkTable load(ContentId id) throws IOException {
    ChunkTable table = new ChunkTable(chunkSize);
    if (base != null) {
      table.load(base, id);
    }
    return table;
  }

  /** Adds the next hole or chunk from the copy itself, and returns its length. */
  private long read(long offset, long end) throws IOException {
    long data = Math.min(end, contents.nextClaimed(current, offset) / chunkSize * chunkSize);
    if (data > offset) {
      return add(Piece.zeros(offset, data - offset), NOT_READ);
    }
    byte[] bytes = new byte[chunkSize];
    try {
      readableBytes -= chunkSize;
      if (readableBytes < 0 && contents.isIndirect(current)) {
        throw new MalformedException("a file", "it shares its data with too many damaged files");
      }
      contents.read(current, offset, bytes, 0, chunkSize);
    } catch (MalformedException | UnsupportedException | OutOfRangeException | RuntimeException e) {
      if (!contents.isIndirect(current)) {
        throw e;
      }
      contents.fail(current, e);
    }
    return add(
        Zeros.isZero(bytes, 0, chunkSize)
            ? Piece.zeros(offset, chunkSize)
            : Piece.chunk(offset, chunkSize, fingerprints.ofChunk(bytes, 0, chunkSize), 0),
        bytes);
  }

  private long add(Piece piece, byte[] buffer) throws IOException {
    pieces(current, List.of(piece), buffer);
    return piece.length();
  }
}
