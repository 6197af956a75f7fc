package io.intarsia.formats.filesystem.fat;

import java.io.IOException;

/** The clusters of a file or directory, one after the other; a circle is an error. */
final class Chain {
  private final Volume volume;
  private int cluster;

  /** The checkpoint of Brent's cycle detection. */
  private int mark;

  private long steps;
  private long stepsToNextMark = 1;

  Chain(Volume volume, long start) throws IOException {
    this.volume = volume;
    if (!volume.boot().isCluster(start)) {
      throw volume.malformed("cluster " + start + " does not exist");
    }
    this.cluster = (int) start;
    this.mark = cluster;
  }

  int cluster() {
    return cluster;
  }

  /** Advances; false at the end of the chain. Invalid links and cycles are malformed. */
  boolean advance() throws IOException {
    volume.step();
    int next = volume.links().after(cluster);
    if (next == Links.END) {
      return false;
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
