package io.intarsia.store;

import java.io.IOException;

/** Bytes kept so that gc has room to work on a full disk. */
public interface Reserve {
  /** Bytes. */
  int LENGTH = 512 << 10;

  /** Gives the bytes back to the file system. */
  void release() throws IOException;

  /**
   * Gives the part back that gc can do without.
   *
   * @return false if that was done before
   */
  boolean releasePart() throws IOException;

  /** Takes them again, or as many as there is room for and one file may have. */
  void restore() throws IOException;
}
