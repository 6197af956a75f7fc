package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.error.LibraryException;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The disks of a VM at one point in time, and the files that describe the VM. Together they become
 * one version.
 *
 * @param disks at least one disk, in the VM's order
 * @param files stored as attachments
 * @param base the id of the version that {@link Changes} refer to (see {@link CheckInResult#id});
 *     null if no disk is incremental
 */
public record GivenMachine(List<Disk> disks, List<Attachment> files, @Nullable String base) {
  /** The maximum number of disks. */
  public static final int MAX_DISKS = 256;

  /** The maximum number of attached files. */
  public static final int MAX_FILES = 16;

  /** The files of a direct kernel boot, named after libvirt's elements. Only they may be large. */
  public static final List<String> BOOT_FILES = List.of("kernel", "initrd", "dtb", "shim");

  /** The limit for all {@link #BOOT_FILES} together. */
  public static final int MAX_BOOT_BYTES = 256 << 20;

  /** The note of a check-in that could not use the changes. */
  public static final String READ_IN_FULL =
      "the previous version was damaged, so the disks were read in full";

  public GivenMachine {
    disks = List.copyOf(disks);
    files = List.copyOf(files);
  }

  /** Whether any disk refers to the base. */
  public boolean hasChanges() {
    return disks.stream().anyMatch(disk -> disk.changes != null);
  }

  /** The id of the image that a disk's changes refer to. */
  @Nullable String baseOf(Changes changes) {
    return changes.ranges instanceof ChangesToOwnBase own ? own.base() : base;
  }

  /** The ids of all images that changes refer to, each once. */
  List<String> bases() {
    return disks.stream()
        .flatMap(disk -> Stream.ofNullable(disk.changes == null ? null : baseOf(disk.changes)))
        .distinct()
        .toList();
  }

  /** Whether the unchanged bytes of all disks are available. */
  public boolean canBeReadInFull() {
    return disks.stream().allMatch(disk -> disk.changes == null || disk.changes.wholeDisk);
  }

  /** The same machine without a base; requires {@link #canBeReadInFull}. */
  public GivenMachine inFull() {
    return new GivenMachine(
        disks.stream().map(disk -> new Disk(disk.bytes, disk.sectorBytes, null)).toList(),
        files,
        null);
  }

  /**
   * Checks the number of disks and the number and sizes of the files.
   *
   * @throws LibraryException if a limit is exceeded
   */
  public void requireBounds() throws LibraryException {
    if (disks.isEmpty() || disks.size() > MAX_DISKS) {
      throw new LibraryException(
          "a VM must have 1 to " + MAX_DISKS + " disks, not " + disks.size());
    }
    if (!areWithinLimits(files, Attachment::name, file -> file.bytes().length)) {
      throw new LibraryException(
          "a VM can have at most "
              + MAX_FILES
              + " configuration files, up to 1 MiB each, except for 256 MiB of boot files");
    }
  }

  /** Whether a VM may have so many files of these sizes. */
  public static <T> boolean areWithinLimits(
      List<T> files, Function<T, String> name, ToIntFunction<T> size) {
    Predicate<T> boots = file -> BOOT_FILES.contains(name.apply(file));
    return files.size() <= MAX_FILES
        && files.stream().filter(boots).mapToLong(size::applyAsInt).sum() <= MAX_BOOT_BYTES
        && files.stream()
            .filter(boots.negate())
            .mapToInt(size)
            .allMatch(it -> it <= Attachment.MAX_BYTES);
  }

  /**
   * One disk.
   *
   * @param bytes the guest-visible content; it is not closed, and must not change during the
   *     check-in
   * @param sectorBytes the guest-visible sector size
   * @param changes null to read the whole disk
   */
  public record Disk(ByteSource bytes, int sectorBytes, @Nullable Changes changes) {}

  /**
   * The ranges in which a disk may differ from a stored disk of the same size.
   *
   * @param baseDisk the number of the stored disk in the base version, starting at 0
   * @param wholeDisk whether the given disk is also valid outside these ranges. It is then read in
   *     full if the stored disk is damaged; otherwise such a check-in fails
   */
  public record Changes(int baseDisk, ChangedRanges ranges, boolean wholeDisk) {
    /** Changes outside of which the disk is never read. */
    public Changes(int baseDisk, ChangedRanges ranges) {
      this(baseDisk, ranges, false);
    }
  }
}
