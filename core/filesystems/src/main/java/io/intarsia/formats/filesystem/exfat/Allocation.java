package io.intarsia.formats.filesystem.exfat;

import static io.intarsia.formats.filesystem.exfat.ExfatLayout.*;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.FileSystem.ExtentVisitor;
import io.intarsia.formats.filesystem.fat.Chain;
import java.io.IOException;

/** A stream's first cluster, byte length, and whether it is contiguous without a FAT chain. */
record Allocation(long first, long length, boolean contiguous) {
  /** The allocation of the bitmap or the up-case table, which always use a FAT chain. */
  static Allocation ofSystemEntry(byte[] entry, int at) {
    return new Allocation(
        LittleEndian.u32(entry, at + FIRST_CLUSTER_FIELD),
        LittleEndian.i64(entry, at + DATA_LENGTH),
        false);
  }

  /** Visits the first {@code limit} bytes as maximal extents. */
  void visit(Volume volume, long limit, ExtentVisitor visitor) throws IOException {
    BootRegion boot = volume.boot();
    if (length < 0 || length > boot.clusters() * boot.clusterBytes()) {
      throw volume.malformed("data at cluster " + first + " exceeds the volume size");
    }
    if (limit == 0) {
      return;
    }
    Chain chain = new Chain(volume, first, contiguous);
    if (contiguous) {
      long last = first + (limit - 1) / boot.clusterBytes();
      if (!volume.isCluster(last)) {
        throw volume.malformed("cluster " + last + " does not exist");
      }
      long diskOffset = volume.clusterOffset(first);
      visitor.extent(volume.requireInside(new Extent(0, limit, Extent.Kind.PLAIN, diskOffset)));
    } else if (!chain.visit(limit, visitor)) {
      throw volume.malformed("the chain of cluster " + first + " is too short");
    }
  }
}
