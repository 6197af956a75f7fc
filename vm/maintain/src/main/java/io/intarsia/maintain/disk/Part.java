package io.intarsia.maintain.disk;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.PlaceEntry;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.VersionDetails.DiskDetails;
import io.intarsia.library.view.VersionDetails.FileSystemDetails;
import io.intarsia.library.view.VersionDetails.PartitionDetails;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A partition or logical volume, and its ranges on one disk in logical order. */
public record Part(PartitionDetails details, List<Piece> pieces) {
  /** Name of the whole disk as a file. */
  public static final String DISK = "disk";

  private static final Comparator<Part> BY_OFFSET =
      Comparator.comparingLong(part -> part.pieces.getFirst().offset);

  /** A byte range of the disk; a hidden one reads as zeros and cannot be written. */
  public record Piece(long offset, long length, boolean isHidden) {
    Piece(long offset, long length) {
      this(offset, length, false);
    }
  }

  /** The writable parts of a disk. */
  public static List<Part> of(DiskDetails disk, int number) {
    return disk.partitions().stream()
        .map(each -> of(each, number))
        .filter(Objects::nonNull)
        .toList();
  }

  /** The whole disk, with LVM and RAID members hidden so that the host does not activate them. */
  public static Part whole(DiskDetails disk) {
    List<Piece> pieces = new ArrayList<>();
    long end = 0;
    for (Part part : of(disk, 0).stream().filter(Part::isMember).sorted(BY_OFFSET).toList()) {
      Piece member = part.pieces.getFirst();
      if (member.offset >= end) {
        pieces.add(new Piece(end, member.offset - end));
        pieces.add(new Piece(member.offset, member.length, true));
        end = member.offset + member.length;
      }
    }
    pieces.add(new Piece(end, Math.max(0, disk.virtualBytes() - end)));
    PartitionDetails details =
        new PartitionDetails(
            DISK,
            StoredPlace.Kind.PARTITION,
            0L,
            disk.virtualBytes(),
            DISK,
            null,
            null,
            List.of(),
            null,
            false,
            null,
            null);
    return new Part(details, pieces);
  }

  private boolean isMember() {
    FileSystemDetails fileSystem = details.filesystem();
    return fileSystem != null
        && (fileSystem.type().endsWith("_member") || fileSystem.type().startsWith("bcache"));
  }

  /** Returns null for files, and for volumes that are not plain linear ones on this disk. */
  public static @Nullable Part of(PartitionDetails details, int disk) {
    if (details.kind() == StoredPlace.Kind.VOLUME && !details.type().equals("linear")) {
      return null; // writing to one side of a mirror would corrupt it
    }
    Long offset = details.offset();
    if (offset != null && details.kind() != StoredPlace.Kind.FILE) {
      return new Part(details, List.of(new Piece(offset, details.length())));
    }
    List<Piece> pieces = new ArrayList<>();
    for (PlaceEntry.Segment segment : details.segments()) {
      if (segment.areas().size() != 1 || segment.areas().getFirst().disk() != disk) {
        return null;
      }
      pieces.add(new Piece(segment.areas().getFirst().offset(), segment.length()));
    }
    return pieces.isEmpty() ? null : new Part(details, pieces);
  }

  /** An error that includes the problems and notes that {@code show} lists for these places. */
  public static LibraryException error(String message, List<PartitionDetails> places) {
    StringBuilder text = new StringBuilder(message);
    for (PartitionDetails each : places) {
      List<String> remarks = new ArrayList<>();
      if (each.problem() != null) {
        remarks.add(each.problem());
      }
      if (each.filesystem() != null) {
        remarks.addAll(each.filesystem().notes());
      }
      remarks.forEach(remark -> text.append("; ").append(each.name()).append(": ").append(remark));
    }
    return new LibraryException(text.toString());
  }

  /**
   * LVM copies a block to a volume's snapshots before it is overwritten, but a mounted part
   * bypasses LVM. The details do not name a snapshot's origin, so its whole group is refused.
   */
  public void requireNoSnapshot(List<PartitionDetails> places) throws LibraryException {
    if (details.kind() != StoredPlace.Kind.VOLUME) {
      return;
    }
    String group = name().substring(0, name().indexOf('/') + 1);
    for (PartitionDetails each : places) {
      if (each.name().startsWith(group) && each.type().equals("snapshot")) {
        throw new LibraryException(
            name()
                + " cannot be mounted: writing to it could corrupt the LVM snapshot "
                + each.name()
                + "; remove the snapshot in the guest, or use 'intarsia edit --no-mount'");
      }
    }
  }

  public boolean isWholeDisk() {
    return name().equals(DISK);
  }

  public boolean isPartition() {
    return details.kind() == StoredPlace.Kind.PARTITION;
  }

  public String name() {
    return details.name();
  }

  public long length() {
    return pieces.stream().mapToLong(Piece::length).sum();
  }

  public String fileName() {
    return name().replace('/', '-');
  }

  /** Throws {@link LibraryException} if no file system was found. */
  public FileSystemDetails fileSystem() throws LibraryException {
    FileSystemDetails fileSystem = details.filesystem();
    if (fileSystem == null) {
      throw new LibraryException(name() + " contains no known file system");
    }
    return fileSystem;
  }
}
