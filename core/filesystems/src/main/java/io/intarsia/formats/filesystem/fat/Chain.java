package io.intarsia.formats.filesystem.fat;

import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.ExtentJoiner;
import io.intarsia.formats.filesystem.FileSystem.ExtentVisitor;
import java.io.IOException;

/** Iterates over an allocation's clusters, contiguous or chained. A cycle is an error. */
public final class Chain {
  private final ClusterVolume volume;
  private final boolean contiguous;
  private long cluster;

  /** The checkpoint of Brent's cycle detection. */
  private long mark;

  private long steps;
  private long stepsToNextMark = 1;

  public Chain(ClusterVolume volume, long start, boolean contiguous) throws IOException {
    this.volume = volume;
    this.contiguous = contiguous;
    this.cluster = start;
    this.mark = start;
    if (!volume.isCluster(start)) {
      throw volume.malformed("cluster " + start + " does not exist");
    }
  }

  public long cluster() {
    return cluster;
  }

  /** Advances; false at the end of a chain (never if contiguous). Bad links are malformed. */
  public boolean advance() throws IOException {
    volume.step();
    long next = contiguous ? cluster + 1 : volume.link(cluster);
    if (next == ClusterVolume.END) {
      return false;
    }
    if (!volume.isCluster(next)) {
      throw volume.malformed("after cluster " + cluster + ": cluster " + next + " does not exist");
    }
    if (next == mark) {
      throw volume.malformed("the chain of cluster " + next + " contains a loop");
    }
    if (++steps == stepsToNextMark) {
      steps = 0;
      stepsToNextMark *= 2;
      mark = next;
    }
    cluster = next;
    return true;
  }

  /**
   * Visits the next {@code length} bytes, a positive number, in extents that are as long as
   * possible. Returns false if the chain is too short.
   */
  public boolean visit(long length, ExtentVisitor visitor) throws IOException {
    ExtentJoiner extents = new ExtentJoiner(extent -> visitor.extent(volume.requireInside(extent)));
    for (long start = 0; start < length; start += volume.clusterBytes()) {
      if (start > 0 && !advance()) {
        return false;
      }
      long count = Math.min(volume.clusterBytes(), length - start);
      extents.add(start, count, Extent.Kind.PLAIN, volume.clusterOffset(cluster));
    }
    extents.finish();
    return true;
  }
}
