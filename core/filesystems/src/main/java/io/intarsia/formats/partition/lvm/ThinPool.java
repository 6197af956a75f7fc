package io.intarsia.formats.partition.lvm;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.Zeros;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.partition.VolumeMap;
import io.intarsia.formats.partition.VolumeMapBuilder;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A thin pool as of its last committed transaction. One tree maps each device to another tree,
 * which maps the device's chunks to those of the pool.
 */
final class ThinPool {
  private static final long MAGIC = 27_022_010;
  private static final int MAGIC_OFFSET = 32;
  private static final int VERSION = 40;
  private static final int MAPPING_ROOT = 320;
  private static final int CHUNK_SECTORS = 336;
  private static final int INCOMPATIBLE_FEATURES = 360;
  private static final int MAX_VERSION = 2;
  private static final long MAX_CHUNK_BYTES = 1 << 30;
  private static final int MAX_DEVICES = 1 << 16;

  /** The low bits of a mapping hold its age. */
  private static final int TIME_BITS = 24;

  private final ThinMetadata metadata;
  private final VolumeMap data;
  private final long chunkBytes;
  private final Map<Long, Long> roots = new HashMap<>();

  private ThinPool(ThinMetadata metadata, VolumeMap data, long chunkBytes) {
    this.metadata = metadata;
    this.data = data;
    this.chunkBytes = chunkBytes;
  }

  static ThinPool open(ByteSource source, VolumeMap data, Devices devices) throws IOException {
    ThinMetadata metadata = new ThinMetadata(source, devices);
    byte[] superblock = metadata.superblock();
    if (Zeros.isZero(superblock, 0, superblock.length)) {
      return new ThinPool(metadata, data, MAX_CHUNK_BYTES); // never activated, so it has no devices
    }
    long chunkBytes = LittleEndian.u32(superblock, CHUNK_SECTORS) * LvmLayout.SECTOR;
    if (LittleEndian.i64(superblock, MAGIC_OFFSET) != MAGIC
        || chunkBytes == 0
        || chunkBytes > MAX_CHUNK_BYTES) {
      throw ThinMetadata.corrupt("the superblock is invalid");
    }
    if (LittleEndian.u32(superblock, VERSION) > MAX_VERSION
        || LittleEndian.u32(superblock, INCOMPATIBLE_FEATURES) != 0) {
      throw new UnsupportedException("LVM", "this version of thin pool metadata is not supported");
    }
    ThinPool pool = new ThinPool(metadata, data, chunkBytes);
    metadata.visit(
        LittleEndian.i64(superblock, MAPPING_ROOT),
        (device, root) -> {
          if (pool.roots.size() == MAX_DEVICES) {
            throw new UnsupportedException("LVM", "the thin pool has too many devices");
          }
          pool.roots.put(device, root);
        });
    return pool;
  }

  Set<Long> devices() {
    return roots.keySet();
  }

  /** Maps a device into an empty builder. Unprovisioned chunks show the origin, or else zeros. */
  void map(long device, long length, @Nullable VolumeMap origin, VolumeMapBuilder map)
      throws IOException {
    Long root = roots.get(device);
    if (root == null) {
      throw ThinMetadata.corrupt("device " + device + " is missing");
    }
    Runs runs = new Runs(length, origin, map);
    metadata.visit(root, runs::add);
    runs.advanceTo(length);
  }

  /** Joins the chunks that are adjacent both in the device and in the pool. */
  private final class Runs {
    private final long length;
    private final @Nullable VolumeMap origin;
    private final VolumeMapBuilder map;
    private long pendingOffset;
    private long pendingBytes;

    Runs(long length, @Nullable VolumeMap origin, VolumeMapBuilder map) {
      this.length = length;
      this.origin = origin;
      this.map = map;
    }

    void add(long chunk, long mapping) throws IOException {
      if (chunk > (length - 1) / chunkBytes) {
        return; // the volume was shrunk
      }
      if (mapping >>> TIME_BITS >= data.size() / chunkBytes) {
        throw ThinMetadata.corrupt("a chunk lies outside the pool");
      }
      long start = chunk * chunkBytes;
      long offset = (mapping >>> TIME_BITS) * chunkBytes;
      if (start != map.size() + pendingBytes || offset != pendingOffset + pendingBytes) {
        advanceTo(start);
        pendingOffset = offset;
      }
      pendingBytes += Math.min(chunkBytes, length - start);
    }

    void advanceTo(long end) throws IOException {
      map.add(data, pendingOffset, pendingBytes);
      pendingBytes = 0;
      if (origin != null && map.size() < origin.size()) {
        map.add(origin, map.size(), Math.min(end, origin.size()) - map.size());
      }
      map.addUnmapped(end - map.size());
    }
  }
}
