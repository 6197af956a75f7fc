package io.intarsia.library.checkin.base;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Zeros;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.BlockMapWriter;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.view.ImageView;
import io.intarsia.store.Inserter;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the block map of a changed disk. Only the changed bytes are read. All other bytes are
 * referenced as the base references them, whether they are lost or not.
 */
public final class PatchedBlockMap implements BlockMap.Visitor {
  private static final long SEGMENT = BlockMap.SEGMENT_BYTES;
  private static final long NODE = BlockMap.NODE_BYTES;

  private final ByteSource disk;
  private final Inserter inserter;
  private final BlockMapWriter map;
  private final byte[] buffer;
  private @Nullable ImageView similar;

  /** If the base is damaged, the inserter must allow references to lost data. */
  public PatchedBlockMap(ByteSource disk, Inserter inserter, int chunkSize) {
    this.disk = disk;
    this.inserter = inserter;
    this.map = new BlockMapWriter(inserter::putObject, disk.size());
    this.buffer = new byte[chunkSize];
  }

  /** Refers to a stored disk wherever it has the changed bytes, however it has split them. */
  public PatchedBlockMap sharing(@Nullable ImageView stored) {
    similar = stored;
    return this;
  }

  /** Writes the map and returns its nodes; the searches find the next changed or unchanged byte. */
  public List<@Nullable Fingerprint> write(
      DiskManifest stored,
      ObjectSource objects,
      UnchangedRanges.Search changed,
      UnchangedRanges.Search same)
      throws IOException {
    BlockMap base = stored.blockMap(objects);
    BaseMaps maps = new BaseMaps();
    maps.add(0, base);
    BasePieces pieces = new BasePieces(maps, objects);
    long end = Math.min(disk.size(), base.diskSize());
    for (long from = 0; from < end; from = map.position()) {
      long to = Math.min(end, changed.next(from));
      long firstSegment = Math.min(to, Math.ceilDiv(from, SEGMENT) * SEGMENT);
      long lastSegment = Math.max(firstSegment, to - to % SEGMENT);
      pieces.visit(from, firstSegment, this);
      long firstNode = Math.min(lastSegment, Math.ceilDiv(firstSegment, NODE) * NODE);
      base.visitSegments(firstSegment, firstNode, map::segment);
      long at = firstNode;
      for (; at + NODE <= lastSegment; at += NODE) {
        map.node(stored.nodes().get((int) (at / NODE)));
      }
      base.visitSegments(at, lastSegment, map::segment);
      pieces.visit(lastSegment, to, this);
      if (to < end) {
        store(Math.clamp(same.next(to), to + 1, end));
      }
    }
    store(disk.size());
    return map.finish();
  }

  /** Stores the disk's bytes from the current position to an offset. */
  private void store(long to) throws IOException {
    for (long at = map.position(); at < to; at = map.position()) {
      long data = disk.seek(true, at, to);
      if (data > at) {
        map.zeros(data - at);
        continue;
      }
      int length = (int) Math.min(to - at, buffer.length - at % buffer.length);
      disk.read(at, buffer, 0, length);
      if (Zeros.isZero(buffer, 0, length)) {
        map.zeros(length);
      } else if (!share(at, length)) {
        Fingerprint chunk = inserter.fingerprints().ofChunk(buffer, 0, length);
        inserter.putBlocks(chunk, buffer, 0, length);
        map.chunk(chunk, 0, length);
      }
    }
  }

  /** Maps the buffer to the chunks of the similar disk, if that has the same bytes there. */
  private boolean share(long at, int length) throws IOException {
    ImageView stored = similar;
    try {
      if (stored == null
          || at + length > stored.size()
          || !Arrays.equals(buffer, 0, length, stored.read(at, length), 0, length)) {
        return false;
      }
    } catch (DamagedException | MissingChunkException | InvalidObjectException e) {
      similar = null;
      return false;
    }
    stored.visit(
        at,
        at + length,
        (offset, chunk, from, count) -> {
          map.zeros(offset - map.position());
          map.chunk(chunk, from, count);
        });
    map.zeros(at + length - map.position());
    return true;
  }

  @Override
  public void zeros(long diskOffset, long length) throws IOException {
    map.zeros(length);
  }

  @Override
  public void place(long diskOffset, ContentId content, long from, long length) throws IOException {
    map.place(content, from, length);
  }
}
