package io.intarsia.library.checkin.assemble;

import io.intarsia.bytes.BinarySearch;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.table.LongColumn;
import io.intarsia.bytes.work.Budget;
import io.intarsia.library.checkin.base.BaseDisk;
import io.intarsia.library.checkin.chunk.Piece;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.ContentList;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The chunks of a content in memory, from its start as far as they are known and fit. */
final class ChunkTable {
  private static final int BYTES_PER_CHUNK = 64;

  private final long maxChunks = Budget.capacity() / 8 / BYTES_PER_CHUNK;
  private final int chunkSize;
  private final LongColumn offsets = new LongColumn();
  private final List<Fingerprint> chunks = new ArrayList<>();
  private long end;

  ChunkTable(int chunkSize) {
    this.chunkSize = chunkSize;
  }

  /** Adds the next chunk, or null for a hole. */
  void add(long offset, long length, @Nullable Fingerprint chunk) {
    if (chunks.size() >= maxChunks) {
      return;
    }
    if (chunk != null) {
      offsets.add(offset);
      chunks.add(chunk);
    }
    end = offset + length;
  }

  /** Adds a stored content, up to any damage. */
  void load(BaseDisk base, ContentId id) throws IOException {
    try {
      ContentList list = base.list(id);
      if (list != null && list.chunkSize() == chunkSize) {
        list.visit(0, list.size(), this::add);
        add(list.size(), 0, null);
      }
    } catch (StoreException e) {
      DebugLog.ignored("cannot read the stored version of a file", e);
    }
  }

  /** The whole chunk or the hole at an offset, up to {@code to}; null if it is not known. */
  @Nullable Piece piece(long offset, long to) {
    if (offset >= end) {
      return null;
    }
    int row = BinarySearch.first(0, offsets.size(), i -> offsets.get(i) >= offset);
    long data = Math.min(to, row < offsets.size() ? offsets.get(row) : end);
    return data == offset
        ? Piece.known(offset, chunkSize, chunks.get(row))
        : Piece.zeros(offset, data - offset);
  }
}
