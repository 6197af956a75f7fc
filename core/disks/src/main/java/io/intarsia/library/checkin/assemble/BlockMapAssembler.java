package io.intarsia.library.checkin.assemble;

import io.intarsia.library.checkin.base.BaseDisk;
import io.intarsia.library.checkin.chunk.Piece;
import io.intarsia.library.checkin.guide.Guide;
import io.intarsia.library.checkin.plan.ImagePlan;
import io.intarsia.library.checkin.plan.OwnedRanges;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.BlockMapWriter;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.store.Inserter;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores the skeleton's chunks and writes the block maps, interleaving skeleton pieces with the
 * ranges that files own.
 */
final class BlockMapAssembler {
  private final Inserter inserter;
  private final ObjectQueue objects;
  private final OwnedRanges owned;
  private final ContentIds ids;
  private final List<ImagePlan.Disk> disks;
  private final KnownBlocks blocks;
  private final List<List<@Nullable Fingerprint>> nodes = new ArrayList<>();
  private BlockMapWriter map;
  private long mapStart;
  private int nextOwned;
  private long placedOfNext;
  private long newBytes;
  private long mappedBytes;

  BlockMapAssembler(
      Inserter inserter, ObjectQueue objects, ImagePlan plan, Guide guide, ContentIds ids) {
    this.inserter = inserter;
    this.objects = objects;
    this.owned = plan.owned();
    this.disks = plan.disks();
    this.ids = ids;
    this.blocks = new KnownBlocks(inserter, guide);
    this.map = newMap(0);
  }

  /** The uncompressed size of the new chunks. */
  long newBytes() {
    return newBytes;
  }

  /** The non-zero bytes of the disks; complete after {@link #finish}. */
  long mappedBytes() {
    return mappedBytes;
  }

  KnownBlocks blocks() {
    return blocks;
  }

  /** Adds skeleton pieces after earlier contents are done; {@code base} is any block boundary. */
  void pieces(List<Piece> pieces, byte[] buffer, long base) throws IOException {
    for (Piece piece : pieces) {
      placeOwned(piece.offset());
      Fingerprint fingerprint = piece.fingerprint();
      if (fingerprint == null) {
        map.zeros(piece.length());
        continue;
      }
      if (inserter.reference(fingerprint)) {
        map.chunk(fingerprint, piece.from(), piece.length());
        continue;
      }
      if (blocks.isWorthSearching(piece)) {
        newBytes += blocks.put(piece, fingerprint, buffer, base, map);
        continue;
      }
      if (inserter.putBlocks(fingerprint, buffer, piece.bufferOffset(), piece.chunkLength())) {
        newBytes += piece.chunkLength();
      }
      map.chunk(fingerprint, piece.from(), piece.length());
    }
  }

  /** Reuses the next skeleton range from the stored disk, where it is unchanged. */
  void known(BaseDisk base, long from, long length) throws IOException {
    placeOwned(from);
    base.visitBlocks(from, from + length, new Copy());
  }

  /** Reuses the next segments of the stored disks' maps. */
  void unchanged(BaseDisk base, long from, long length) throws IOException {
    for (long pos = from; pos < from + length; ) {
      placeOwned(pos);
      long end = Math.min(from + length, disks.get(nodes.size()).end());
      base.visitSegments(pos, end, map::segment);
      pos = end;
    }
  }

  /** Ends the maps and returns each disk's nodes. */
  List<List<@Nullable Fingerprint>> finish() throws IOException {
    placeOwned(disks.getLast().end());
    endMap();
    return nodes;
  }

  private final class Copy implements BlockMap.Visitor {
    @Override
    public void zeros(long diskOffset, long length) throws IOException {
      map.zeros(length);
    }

    @Override
    public void cell(long diskOffset, long length, Fingerprint fingerprint) {
      map.cell(fingerprint, length);
    }

    @Override
    public void place(long diskOffset, ContentId content, long from, long length)
        throws IOException {
      map.place(content, from, length);
    }
  }

  private void endMap() throws IOException {
    nodes.add(map.finish());
    mappedBytes += map.mappedBytes();
  }

  private BlockMapWriter newMap(int disk) {
    return new BlockMapWriter(objects::put, disks.get(disk).size());
  }

  /** The offset of the next piece in the address space of all disks. */
  private long position() {
    return mapStart + map.position();
  }

  private void placeOwned(long to) throws IOException {
    nextDisk();
    while (position() < to) {
      if (nextOwned >= owned.size() || owned.disk(nextOwned) + placedOfNext != position()) {
        throw new IllegalStateException("nothing covers the disk at " + position());
      }
      long end = disks.get(nodes.size()).end();
      long length = Math.min(owned.length(nextOwned) - placedOfNext, end - position());
      map.place(ids.get(owned.content(nextOwned)), owned.file(nextOwned) + placedOfNext, length);
      placedOfNext += length;
      if (placedOfNext == owned.length(nextOwned)) {
        nextOwned++;
        placedOfNext = 0;
      }
      nextDisk();
    }
  }

  /** Advances to the next disk's map when the current one is complete. */
  private void nextDisk() throws IOException {
    while (nodes.size() + 1 < disks.size() && position() == disks.get(nodes.size()).end()) {
      endMap();
      mapStart = disks.get(nodes.size()).start();
      map = newMap(nodes.size());
    }
  }
}
