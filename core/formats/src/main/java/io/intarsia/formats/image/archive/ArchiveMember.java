package io.intarsia.formats.image.archive;

import io.intarsia.bytes.ByteSource;
import java.io.IOException;

/** A regular file in an archive. */
public interface ArchiveMember {
  /** Its path in the archive, with slashes. */
  String name();

  /** The uncompressed size. */
  long size();

  /** Its first bytes; none if it is encrypted or cannot be decompressed. */
  byte[] head(int maxBytes) throws IOException;

  /** Whether it is empty or has only zeros; false if it cannot be decompressed. */
  boolean isBlank() throws IOException;

  /** Opens it; the caller closes it. */
  ByteSource open() throws IOException;
}
