package io.intarsia.formats.image;

import io.intarsia.bytes.ByteSource;
import java.io.IOException;

/** A file that is the disk itself, byte by byte. */
record RawImage(ByteSource disk) implements DiskImage {
  static final String FORMAT = "raw";

  @Override
  public String format() {
    return FORMAT;
  }

  @Override
  public void visitRuns(FileRuns runs) throws IOException {
    runs.plain(0, 0, disk.size());
  }

  @Override
  public void close() throws IOException {
    disk.close();
  }
}
