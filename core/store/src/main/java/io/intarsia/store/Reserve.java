package io.intarsia.store;

import java.io.IOException;

/** Space reserved so that gc can run on a full disk. */
public interface Reserve {
  /** Bytes. */
  int LENGTH = 512 << 10;

  /** Gives the bytes back to the file system. */
  void release() throws IOException;

  /** Releases the part that gc does not need; returns false if it was already released. */
  boolean releasePart() throws IOException;

  /** Reserves the space again, as far as free space and the file size limit allow. */
  void restore() throws IOException;
}
