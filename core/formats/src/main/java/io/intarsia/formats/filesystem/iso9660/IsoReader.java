package io.intarsia.formats.filesystem.iso9660;

import static io.intarsia.formats.filesystem.iso9660.IsoLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystemReader;
import java.io.IOException;
import java.util.ArrayList;

/** Reads ISO 9660; see the package documentation. Stateless. */
public final class IsoReader implements FileSystemReader {

  @Override
  public String version() {
    return "iso9660/1";
  }

  /** Ignores the first 32 KiB, which on hybrid disks hold a boot sector and partition table. */
  @Override
  public boolean recognises(ByteSource source) throws IOException {
    return VolumeDescriptor.read(source, FIRST_DESCRIPTOR) != null;
  }

  /** Whether the source holds ISO 9660 with owners, permissions and links of Unix. */
  public static boolean hasRockRidge(ByteSource source) throws IOException {
    try {
      return VolumeDescriptor.read(source, FIRST_DESCRIPTOR) != null
          && Volume.of(source, Descriptors.read(source, new ArrayList<>())).form()
              == Volume.NameForm.ROCK_RIDGE;
    } catch (MalformedException | UnsupportedException e) {
      return false;
    }
  }

  @Override
  public FileSystem open(ByteSource source) throws IOException {
    return IsoFileSystem.open(source);
  }
}
