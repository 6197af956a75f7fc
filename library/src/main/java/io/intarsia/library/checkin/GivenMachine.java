package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.image.Attachment;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The disks of a machine at one moment, and the files that describe it. They become one version.
 *
 * @param disks at least one, in the order in which the machine has them
 * @param files kept as attachments
 * @param base id of the version that {@link Changes} refer to, as {@link CheckInResult#id}; null
 *     where no disk has any
 */
public record GivenMachine(List<Disk> disks, List<Attachment> files, @Nullable String base) {
  public GivenMachine {
    disks = List.copyOf(disks);
    files = List.copyOf(files);
  }

  /**
   * One disk.
   *
   * @param bytes what the guest sees; stays open, and must not change while it is checked in
   * @param sectorBytes size of the sectors that the guest sees
   * @param changes null where all of the disk is read
   */
  public record Disk(ByteSource bytes, int sectorBytes, @Nullable Changes changes) {}

  /**
   * Where a disk may differ from a stored one of the same size. No other byte of it is read.
   *
   * @param baseDisk number of the stored disk in the base, from 0
   */
  public record Changes(int baseDisk, ChangedRanges ranges) {}
}
