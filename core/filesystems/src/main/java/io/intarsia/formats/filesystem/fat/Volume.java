package io.intarsia.formats.filesystem.fat;

import static io.intarsia.formats.filesystem.fat.FatLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Ranges;
import java.io.IOException;

/** Clusters, links and directory entries of a volume by their numbers. */
final class Volume extends ClusterVolume {
  /** The root has no entry; this position, inside the boot sector, cannot clash. */
  static final long ROOT_NUMBER = 1;

  private final BootSector boot;
  private final Links links;
  private final DirectoryClusters directoryClusters = new DirectoryClusters();

  Volume(ByteSource source, BootSector boot) throws IOException {
    super(source, boot.dataOffset(), boot.clusters(), boot.clusterBytes());
    this.boot = boot;
    this.links = new Links(source, boot);
  }

  BootSector boot() {
    return boot;
  }

  Links links() {
    return links;
  }

  @Override
  protected long link(long cluster) throws IOException {
    return links.after((int) cluster);
  }

  DirectoryClusters directoryClusters() {
    return directoryClusters;
  }

  /** Whether all clusters are in the source. */
  boolean isWhole() {
    return boot.end() <= source.size();
  }

  /** The entry for an inode number, which is its disk offset in units of entries. */
  DirectoryEntry entry(long number) throws IOException {
    long offset = number * ENTRY_BYTES;
    boolean inRoot = Ranges.fits(offset - boot.rootOffset(), ENTRY_BYTES, boot.rootBytes());
    boolean inCluster = offset >= boot.dataOffset() && offset < boot.end();
    if (number <= ROOT_NUMBER || number > Long.MAX_VALUE / ENTRY_BYTES || !(inRoot || inCluster)) {
      throw malformed("directory entry " + number + " does not exist");
    }
    byte[] bytes = new byte[ENTRY_BYTES];
    read(offset, bytes, ENTRY_BYTES);
    DirectoryEntry entry = new DirectoryEntry(bytes, 0, boot.width());
    if (!entry.isNamed()) {
      throw malformed("directory entry " + number + " is not in use");
    }
    return entry;
  }
}
