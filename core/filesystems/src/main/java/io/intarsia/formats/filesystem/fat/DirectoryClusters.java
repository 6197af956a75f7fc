package io.intarsia.formats.filesystem.fat;

import java.util.Arrays;

/**
 * Maps clusters to the directories that own them, so that cross-linked directories cannot make
 * listing unbounded. Also used for exFAT and ISO 9660. At most 24 MiB. Thread-safe.
 */
public final class DirectoryClusters {
  private static final int FIRST_SLOTS = 1 << 10;
  private static final int MAX_CLUSTERS = 1 << 20;
  private static final int HASH = 0x9E3779B9;

  /** An open-addressing hash table, in which 0 marks an empty slot. */
  private int[] clusters = new int[FIRST_SLOTS];

  private long[] directories = new long[FIRST_SLOTS];
  private int count;

  public DirectoryClusters() {}

  /** Claims an unsigned, non-zero cluster; false if it is taken or a million are known. */
  public synchronized boolean claim(int cluster, long directory) {
    int slot = slot(cluster);
    if (clusters[slot] == cluster) {
      return directories[slot] == directory;
    }
    if (count == MAX_CLUSTERS) {
      return false;
    }
    clusters[slot] = cluster;
    directories[slot] = directory;
    if (++count > clusters.length / 2) {
      grow();
    }
    return true;
  }

  synchronized int[] claimed() {
    return Arrays.stream(clusters).filter(cluster -> cluster != 0).toArray();
  }

  /** The slot that holds a cluster, or the empty one in which it belongs. */
  private int slot(int cluster) {
    int mask = clusters.length - 1;
    int slot = (cluster * HASH) >>> Integer.numberOfLeadingZeros(mask);
    while (clusters[slot] != 0 && clusters[slot] != cluster) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private void grow() {
    int[] oldClusters = clusters;
    long[] oldDirectories = directories;
    clusters = new int[oldClusters.length * 2];
    directories = new long[clusters.length];
    for (int i = 0; i < oldClusters.length; i++) {
      if (oldClusters[i] != 0) {
        int slot = slot(oldClusters[i]);
        clusters[slot] = oldClusters[i];
        directories[slot] = oldDirectories[i];
      }
    }
  }
}
