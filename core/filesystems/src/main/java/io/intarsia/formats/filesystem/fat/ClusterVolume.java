package io.intarsia.formats.filesystem.fat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.PagedSource;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.AbstractVolume;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;

/** The clusters of a FAT or exFAT volume by their numbers. Thread-safe. */
public abstract class ClusterVolume extends AbstractVolume {
  /** The end of a cluster chain. */
  public static final int END = -1;

  private static final int MAX_CACHE_BYTES = 8 << 20;
  private static final long STEPS_PER_CLUSTER = 256;
  private static final long EXTRA_STEPS = 1 << 20;

  private final ByteSource pages;
  private final long dataOffset;
  private final long clusters;
  private final int clusterBytes;

  /** How many more chain links may be followed. This bounds the cost of cross-linked files. */
  private final AtomicLong stepsLeft;

  protected ClusterVolume(ByteSource source, long dataOffset, long clusters, int clusterBytes) {
    super(source);
    this.pages = new PagedSource(source, MAX_CACHE_BYTES);
    this.dataOffset = dataOffset;
    this.clusters = clusters;
    this.clusterBytes = clusterBytes;
    this.stepsLeft = new AtomicLong(clusters * STEPS_PER_CLUSTER + EXTRA_STEPS);
  }

  /** The FAT entry of a valid cluster: the next cluster, or {@link #END}. */
  protected abstract long link(long cluster) throws IOException;

  public final int clusterBytes() {
    return clusterBytes;
  }

  public final boolean isCluster(long number) {
    return number >= FatLayout.FIRST_CLUSTER && number < clusters + FatLayout.FIRST_CLUSTER;
  }

  public final long clusterOffset(long number) {
    return dataOffset + (number - FatLayout.FIRST_CLUSTER) * clusterBytes;
  }

  /** Counts a step along a chain. */
  final void step() throws MalformedException {
    if (stepsLeft.decrementAndGet() < 0) {
      throw malformed("too many cross-linked clusters");
    }
  }

  public final void read(long offset, byte[] target, int length) throws IOException {
    if (!Ranges.fits(offset, length, source.size())) {
      throw malformed("the file system is truncated");
    }
    pages.read(offset, target, 0, length);
  }
}
