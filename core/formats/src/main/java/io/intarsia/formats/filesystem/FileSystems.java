package io.intarsia.formats.filesystem;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.filesystem.btrfs.BtrfsReader;
import io.intarsia.formats.filesystem.exfat.ExfatReader;
import io.intarsia.formats.filesystem.ext4.Ext4Reader;
import io.intarsia.formats.filesystem.fat.FatReader;
import io.intarsia.formats.filesystem.iso9660.IsoReader;
import io.intarsia.formats.filesystem.ntfs.NtfsReader;
import io.intarsia.formats.filesystem.reiserfs.ReiserReader;
import io.intarsia.formats.filesystem.squashfs.SquashfsReader;
import io.intarsia.formats.filesystem.udf.UdfReader;
import io.intarsia.formats.filesystem.xfs.XfsReader;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** All file systems that are read. */
public final class FileSystems {
  /**
   * btrfs and ReiserFS come last: their superblocks are so far in that a stale one may survive
   * reformatting, whereas creating them clears the earlier signatures.
   */
  private static final List<FileSystemReader> READERS =
      List.of(
          new Ext4Reader(),
          new XfsReader(),
          new ExfatReader(),
          new NtfsReader(),
          new UdfReader(),
          new IsoReader(),
          new FatReader(),
          new SquashfsReader(),
          new BtrfsReader(),
          new ReiserReader());

  private FileSystems() {}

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
