package io.intarsia.formats.filesystem.ntfs;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.PagedSource;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.filesystem.AbstractVolume;

final class Volume extends AbstractVolume {
  private static final int MAX_CACHE_BYTES = 16 << 20;

  private final PagedSource pages;
  private final BootSector boot;

  Volume(ByteSource source, BootSector boot) {
    super(source);
    this.pages = new PagedSource(source, MAX_CACHE_BYTES);
    this.boot = boot;
  }

  BootSector boot() {
    return boot;
  }

  int clusterSize() {
    return boot.clusterSize();
  }

  /** The source, with a cache for small reads. */
  ByteSource pages() {
    return pages;
  }

  /** See {@link PagedSource#loadOnlyBlocks}. */
  void loadOnlyBlocks() {
    pages.loadOnlyBlocks();
  }

  /** Whether the clusters exist in the volume. */
  boolean holds(long cluster, long count) {
    return Ranges.fits(cluster, count, boot.clusters());
  }

  /** Whether the source contains all of the volume's clusters. */
  boolean isWhole() {
    return boot.clusters() <= source.size() / clusterSize();
  }
}
