package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystemReader;
import io.intarsia.formats.filesystem.FileSystems;
import io.intarsia.formats.filesystem.signature.Signatures;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;

/**
 * Handles hybrid ISO images, which also have a partition table so that they boot from USB drives.
 * The ISO file system takes precedence and is always region {@code p0}. Partitions that expose the
 * same file system again, through the same or separate descriptors, become regions without files.
 */
final class IsoDisks {
  static final String ISO = "iso9660";

  /** The problem text for a partition that exposes the whole disk's file system. */
  static final String LISTED_ON_THE_DISK =
      "shows the file system of the whole disk, whose files p0 lists";

  private IsoDisks() {}

  static boolean isIso(ByteSource disk) throws IOException {
    return ISO.equals(Signatures.name(disk));
  }

  /** Whether a partition shows its disk's ISO 9660 volume, judging by the creation time. */
  static boolean isSameVolume(FileSystem ofDisk, ByteSource partition) throws IOException {
    Optional<FileSystemReader> reader = FileSystems.recognise(partition);
    if (!ofDisk.type().equals(ISO) || reader.isEmpty() || !isIso(partition)) {
      return false;
    }
    try {
      FileSystem fs = reader.get().open(partition);
      return Objects.equals(fs.uuid(), ofDisk.uuid()) && Objects.equals(fs.label(), ofDisk.label());
    } catch (MalformedException | UnsupportedException e) {
      return false;
    }
  }
}
