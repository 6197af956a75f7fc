package io.intarsia.library.checkout;

import io.intarsia.formats.image.mapped.ImageFileWriter;
import java.io.IOException;

/** A sparse raw image file. */
final class RawFileSink implements DiskSink {
  private final NewFile file;
  private final ImageFileWriter writer;

  RawFileSink(NewFile.Target target, long size) throws IOException {
    this.file = NewFile.create(target);
    try {
      this.writer = new ImageFileWriter(file.channel(), size);
    } catch (IOException | RuntimeException e) {
      try (file) {
        throw e;
      }
    }
    file.dropFromCache();
  }

  @Override
  public void write(long diskOffset, byte[] bytes, int offset, int length) throws IOException {
    DataRuns.visit(
        diskOffset,
        bytes,
        offset,
        length,
        (from, count) -> writer.put(bytes, offset + from, count, diskOffset + from));
  }

  @Override
  public void finish() throws IOException {
    file.keep();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
