package io.intarsia.formats.image.archive;

import io.intarsia.bytes.ByteSource;
import java.io.IOException;

/** A regular file in an archive. */
public interface Member {
  /** Bytes of {@link #head} at most. */
  int HEAD_BYTES = 512;

  /** Its path in the archive, with slashes. */
  String name();

  /** Bytes that it has when it is unpacked. */
  long size();

  /** Its first bytes. */
  byte[] head() throws IOException;

  /** Opens it; the caller closes it. */
  ByteSource open() throws IOException;
}
