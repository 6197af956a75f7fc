package io.intarsia.formats.partition.ldm;

import io.intarsia.formats.MalformedException;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The configuration of a disk group, of which each disk has a copy. Records refer to each other by
 * their numbers, which are the keys of the maps. Positions and lengths are in bytes.
 *
 * @param sequence grows with each change
 * @param disks the UUIDs of the disks
 */
record Database(
    String group,
    long sequence,
    SortedMap<Long, VolumeRecord> volumes,
    SortedMap<Long, Plex> plexes,
    SortedMap<Long, Extent> extents,
    SortedMap<Long, String> disks) {

  record VolumeRecord(String name, String uuid, long length) {}

  /**
   * One copy of a volume's data, also called a component. A mirror has two.
   *
   * @param state {@code ACTIVE} if it is in use
   */
  record Plex(
      long volume, String state, Layout layout, long extentCount, long stripeBytes, long columns) {}

  enum Layout {
    STRIPED,
    CONCATENATED,
    RAID5
  }

  /**
   * A contiguous part of a plex.
   *
   * @param start in the disk's data area
   * @param offset in the plex, or in its column if the plex is striped
   */
  record Extent(long plex, long disk, long start, long length, long offset, long column) {}

  Database(String group, long sequence) {
    this(group, sequence, new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
  }

  /** Otherwise the free space of one volume could be the data of another. */
  void requireDisjointExtents() throws MalformedException {
    if (disks.values().stream().distinct().count() != disks.size()) {
      throw Fields.damaged("a disk is listed twice");
    }
    List<Extent> sorted =
        extents.values().stream()
            .sorted(Comparator.comparingLong(Extent::disk).thenComparingLong(Extent::start))
            .toList();
    for (int i = 1; i < sorted.size(); i++) {
      Extent before = sorted.get(i - 1);
      if (before.disk == sorted.get(i).disk && before.start + before.length > sorted.get(i).start) {
        throw Fields.damaged("extents overlap");
      }
    }
  }
}
