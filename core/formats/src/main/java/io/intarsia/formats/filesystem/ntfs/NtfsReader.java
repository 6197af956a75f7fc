package io.intarsia.formats.filesystem.ntfs;

import static io.intarsia.formats.filesystem.ntfs.NtfsLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystemReader;
import io.intarsia.formats.filesystem.signature.Signatures;
import java.io.IOException;

/** Reads NTFS; see the package documentation. Stateless. */
public final class NtfsReader implements FileSystemReader {

  @Override
  public String version() {
    return "ntfs/2";
  }

  /**
   * Accepts the backup boot sector only if nothing else is recognized and the MFT is in place,
   * because it survives reformatting.
   */
  @Override
  public boolean recognises(ByteSource source) throws IOException {
    if (BootSector.isNamed(source, 0)) {
      return true;
    }
    BootSector copy = BootSector.findCopy(source);
    return copy != null && hasMft(source, copy) && Signatures.name(source) == null;
  }

  private static boolean hasMft(ByteSource source, BootSector boot) throws IOException {
    long place = boot.mftCluster() * boot.clusterSize();
    return place <= source.size() - boot.recordSize()
        && LittleEndian.i32(source.read(place, Integer.BYTES), 0) == MAGIC_FILE;
  }

  @Override
  public FileSystem open(ByteSource source) throws IOException {
    return NtfsFileSystem.open(source);
  }
}
