package io.intarsia.remote.protocol;

import io.intarsia.bytes.RangeList;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.manifest.BlockMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The client's description of a machine. The client then offers one file ({@link OfferedFiles}),
 * which the server reads on demand. The file contains, in order:
 *
 * <ol>
 *   <li>the bytes of each attachment;
 *   <li>for each disk, the changed ranges and then the ranges that may hold data. A range is its
 *       start and end offset, each 8 bytes, big-endian;
 *   <li>for each disk, the bytes in the intersection of both sets of ranges.
 * </ol>
 *
 * @param base see {@link GivenMachine}
 */
record SentMachine(List<Disk> disks, List<File> files, @Nullable String base) {
  static final String MESSAGE = "machine";

  /** The limit for each kind of range, across all disks. */
  static final int MAX_RANGES = 1 << 19;

  static final int RANGE_BYTES = 2 * Long.BYTES;

  /**
   * A disk.
   *
   * @param baseDisk null if it is not incremental; its single changed range is then the whole disk
   */
  record Disk(
      String description,
      long size,
      int sectorBytes,
      @Nullable Integer baseDisk,
      int changedRanges,
      int dataRanges) {}

  /** An attachment. */
  record File(String name, int size) {}

  /** The ranges of a disk that are transferred. */
  static RangeList sent(RangeList changed, RangeList data) {
    return changed.without(changed.without(data));
  }

  /** Checks that the peer can hold the description in memory. */
  void requireBounds() throws MalformedMessageException {
    if (disks.size() > GivenMachine.MAX_DISKS
        || files.stream().anyMatch(file -> file.size < 0)
        || !GivenMachine.areWithinLimits(files, File::name, File::size)
        || disks.stream().anyMatch(disk -> disk.size < 0 || disk.size > BlockMap.MAX_DISK_BYTES)
        || disks.stream().anyMatch(disk -> disk.changedRanges < 0 || disk.dataRanges < 0)
        || disks.stream().mapToLong(Disk::changedRanges).sum() > MAX_RANGES
        || disks.stream().mapToLong(Disk::dataRanges).sum() > MAX_RANGES) {
      throw new MalformedMessageException(
          "the VM exceeds the server's limits on disks, configuration files or changed blocks");
    }
  }
}
