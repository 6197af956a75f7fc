package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.error.LibraryException;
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
  /** Most disks of a machine. */
  public static final int MAX_DISKS = 256;

  /** Most files of a machine. */
  public static final int MAX_FILES = 16;

  public GivenMachine {
    disks = List.copyOf(disks);
    files = List.copyOf(files);
  }

  /**
   * Returns where a library takes so many disks and files, and files of these sizes.
   *
   * @throws LibraryException otherwise
   */
  public void requireBounds() throws LibraryException {
    if (disks.isEmpty() || disks.size() > MAX_DISKS) {
      throw new LibraryException(
          "a VM must have 1 to " + MAX_DISKS + " disks, not " + disks.size());
    }
    if (files.size() > MAX_FILES
        || files.stream().anyMatch(file -> file.bytes().length > Attachment.MAX_BYTES)) {
      throw new LibraryException(
          "a VM can have at most " + MAX_FILES + " attached files of at most 1 MiB each");
    }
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
