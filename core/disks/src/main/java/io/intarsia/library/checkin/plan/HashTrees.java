package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.RangeCollector;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.Zeros;
import io.intarsia.formats.partition.VolumeMap;
import io.intarsia.formats.partition.VolumeSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Looks for dm-verity hash trees, which cover free blocks too. A tree may start in any sector, so
 * all space that no known format occupies is searched, on first use.
 */
final class HashTrees {
  private static final byte[] MAGIC = "verity\0\0".getBytes(StandardCharsets.US_ASCII);
  private static final int SECTOR = 512;
  private static final int STEP_BYTES = 1 << 20;

  /** A tree has at least 20 bytes for each block of 4 KiB. */
  private static final int MAX_DATA_PER_TREE_BYTE = 256;

  /** Less than this remains when mkfs rounds a size down to whole clusters or tracks. */
  private static final int MIN_TREE_BYTES = 64 << 10;

  private final ByteSource space;
  private final List<RegionPlan> regions;

  /** The regions with enough data after their file system for a tree without a superblock. */
  private final Set<String> followedByData = new HashSet<>();

  private @Nullable String superblockPlace;
  private boolean isSearched;

  HashTrees(ByteSource space, List<RegionPlan> regions) {
    this.space = space;
    this.regions = regions;
  }

  /** Why a tree may cover a region, or null. */
  @Nullable String whyUnsafe(DiskRegion region) throws IOException {
    if (!isSearched) {
      searchAll();
      isSearched = true;
    }
    if (superblockPlace != null) {
      return "the dm-verity hashes in " + superblockPlace + " may cover it";
    }
    return followedByData.contains(region.name())
        ? "the data after the end of the file system may be its dm-verity hashes"
        : null;
  }

  private void searchAll() throws IOException {
    RangeCollector partitioned = new RangeCollector();
    for (RegionPlan plan : regions) {
      VolumeMap map = plan.region().map();
      if (map != null) {
        map.addAreasTo(partitioned);
        search(plan, VolumeSource.open(space, plan.region().name(), map));
      }
    }
    RangeList all = new RangeList();
    all.add(0, space.size());
    all.without(partitioned.list())
        .visit(0, space.size(), (from, to) -> search("unpartitioned space", space, from, to));
  }

  private void search(RegionPlan plan, ByteSource source) throws IOException {
    String name = plan.region().name();
    if (plan.files() != null) {
      long end = Math.clamp(plan.files().fileSystem().endOffset(), 0, source.size());
      long dataBytes = search(name, source, end, source.size());
      if (dataBytes >= Math.max(MIN_TREE_BYTES, end / MAX_DATA_PER_TREE_BYTE)) {
        followedByData.add(name);
      }
    } else if (plan.signature() == null) {
      search(name, source, 0, source.size());
    } else if (plan.signature().equals("DM_verity_hash")) {
      superblockPlace = name;
    }
  }

  /** Returns the size of the sectors that are not zero. Stops once a superblock has been found. */
  private long search(String place, ByteSource source, long from, long to) throws IOException {
    long dataBytes = 0;
    for (long pos = from; pos < to && superblockPlace == null; ) {
      long data = source.seek(true, pos, to);
      if (data >= to) {
        break;
      }
      pos = data - (data - from) % SECTOR;
      byte[] bytes = source.read(pos, (int) Math.min(STEP_BYTES, to - pos));
      for (int at = 0; at + SECTOR <= bytes.length; at += SECTOR) {
        if (Arrays.equals(bytes, at, at + MAGIC.length, MAGIC, 0, MAGIC.length)) {
          superblockPlace = place;
        }
        dataBytes += Zeros.isZero(bytes, at, SECTOR) ? 0 : SECTOR;
      }
      pos += bytes.length;
    }
    return dataBytes;
  }
}
