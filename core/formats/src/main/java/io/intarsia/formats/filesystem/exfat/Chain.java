package io.intarsia.formats.filesystem.exfat;

import java.io.IOException;

/** Iterates over an allocation's clusters, contiguous or chained. A cycle is an error. */
final class Chain {
  private final Volume volume;
  private final boolean contiguous;
  private long cluster;

  /** The checkpoint of Brent's cycle detection. */
  private long mark;

  private long steps;
  private long stepsToNextMark = 1;

  Chain(Volume volume, long start, boolean contiguous) throws IOException {
    this.volume = volume;
    this.contiguous = contiguous;
    this.cluster = start;
    this.mark = start;
    if (!volume.boot().isCluster(start)) {
      throw volume.malformed("cluster " + start + " does not exist");
    }
  }

  long cluster() {
    return cluster;
  }

  /** Advances; false at the end of a chain (never if contiguous). Bad links are malformed. */
  boolean advance() throws IOException {
    volume.step();
    int link = contiguous ? (int) (cluster + 1) : volume.link(cluster);
    if (link == ExfatLayout.END_OF_CHAIN) {
      return false;
    }
    long next = Integer.toUnsignedLong(link);
    if (!volume.boot().isCluster(next)) {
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
}
