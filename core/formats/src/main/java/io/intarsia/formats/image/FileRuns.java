package io.intarsia.formats.image;

import java.io.IOException;

/** Takes the parts of a disk that stand in its image's file, each once, in any order. */
public interface FileRuns {

  /**
   * Bytes of the disk as they are.
   *
   * @param disk where they begin on the disk
   * @param place where they begin in the file
   */
  void plain(long disk, long place, long length) throws IOException;

  /**
   * A block of the disk as raw deflate.
   *
   * @param length bytes of the block; past the end of the disk it goes on with zeros
   * @param most bytes that it may take in the file
   * @param windowBits that the usual writer gives zlib, and with them {@code memoryLevel}
   */
  void deflated(long disk, int length, long place, int most, int windowBits, int memoryLevel)
      throws IOException;
}
