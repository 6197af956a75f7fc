package io.intarsia.formats.filesystem.udf;

import static io.intarsia.formats.filesystem.udf.UdfLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystemReader;
import io.intarsia.formats.filesystem.iso9660.IsoReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Reads UDF; see the package documentation. Stateless. */
public final class UdfReader implements FileSystemReader {

  @Override
  public String version() {
    return "udf/1";
  }

  /** Disks whose ISO 9660 tree has more attributes are left to the reader of that. */
  @Override
  public boolean recognises(ByteSource source) throws IOException {
    return bearsSignature(source) && !IsoReader.hasRockRidge(source);
  }

  private static boolean bearsSignature(ByteSource source) throws IOException {
    for (int i = 0; i < MAX_RECOGNITION; i++) {
      long at = RECOGNITION + (long) i * RECOGNITION_BYTES;
      if (!Ranges.fits(at, RECOGNITION_BYTES, source.size())) {
        return false;
      }
      byte[] bytes = source.read(at + IDENTIFIER, IDENTIFIER_BYTES);
      switch (new String(bytes, StandardCharsets.ISO_8859_1)) {
        case "NSR02", "NSR03" -> {
          return true;
        }
        case "CD001", "BEA01", "BOOT2", "CDW02" -> {}
        // blocks of 4096 bytes leave a gap behind each structure
        case "\0\0\0\0\0" -> {}
        default -> {
          return false;
        }
      }
    }
    return false;
  }

  @Override
  public FileSystem open(ByteSource source) throws IOException {
    return new UdfFileSystem(Volume.open(source));
  }
}
