package io.intarsia.formats.filesystem;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.filesystem.btrfs.BtrfsFileSystem;
import io.intarsia.formats.filesystem.exfat.ExfatFileSystem;
import io.intarsia.formats.filesystem.ext4.Ext4FileSystem;
import io.intarsia.formats.filesystem.fat.FatFileSystem;
import io.intarsia.formats.filesystem.iso9660.IsoFileSystem;
import io.intarsia.formats.filesystem.ntfs.NtfsFileSystem;
import io.intarsia.formats.filesystem.reiserfs.ReiserFileSystem;
import io.intarsia.formats.filesystem.squashfs.SquashfsFileSystem;
import io.intarsia.formats.filesystem.udf.UdfFileSystem;
import io.intarsia.formats.filesystem.xfs.XfsFileSystem;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The registry of file system readers. */
public final class FileSystems {
  /**
   * btrfs and ReiserFS come last: their superblocks are so far in that a stale one may survive
   * reformatting, whereas creating them clears the earlier signatures.
   */
  private static final List<FileSystemReader> READERS =
      List.of(
          Ext4FileSystem.READER,
          XfsFileSystem.READER,
          ExfatFileSystem.READER,
          NtfsFileSystem.READER,
          UdfFileSystem.READER,
          IsoFileSystem.READER,
          FatFileSystem.READER,
          SquashfsFileSystem.READER,
          BtrfsFileSystem.READER,
          ReiserFileSystem.READER);

  /** The types that the readers support, as {@code blkid} names them. */
  private static final Set<String> TYPES =
      Set.of(
          "ext2",
          "ext3",
          "ext4",
          "xfs",
          "exfat",
          "ntfs",
          "udf",
          "iso9660",
          "vfat",
          "squashfs",
          "btrfs",
          "reiserfs");

  private FileSystems() {}

  public static boolean hasReader(String type) {
    return TYPES.contains(type);
  }

  /** Whether a reader has this version, such as {@code ext4/1}. */
  public static boolean isCurrent(String readerVersion) {
    return READERS.stream().anyMatch(reader -> reader.version().equals(readerVersion));
  }

  /** The reader whose signature the source has. {@code Signatures} can name other types. */
  public static Optional<FileSystemReader> recognise(ByteSource source) throws IOException {
    for (FileSystemReader reader : READERS) {
      if (reader.recognises(source)) {
        return Optional.of(reader);
      }
    }
    return Optional.empty();
  }
}
