package io.intarsia.library.checkout;

import io.intarsia.bytes.file.FullWrites;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A sparse raw image file. */
final class RawFileSink implements DiskSink {
  private final NewFile file;
  private final CoalescingWriter writer;

  RawFileSink(NewFile.Target target, long size) throws IOException {
    this.file = NewFile.create(target);
    try {
      if (size > 0) {
        FullWrites.write(file.channel(), ByteBuffer.allocate(1), size - 1);
      }
      this.writer = new CoalescingWriter(file.channel());
    } catch (IOException | RuntimeException e) {
      try (file) {
        throw e;
      }
    }
  }

  @Override
  public void expect(long bytes) {
    file.expect(bytes);
  }

  @Override
  public void write(long diskOffset, byte[] bytes, int offset, int length, int zeros)
      throws IOException {
    DataRuns.visit(
        diskOffset,
        bytes,
        offset,
        length,
        (from, count) ->
            writer.write(
                diskOffset + from,
                bytes,
                offset + from,
                count,
                from + count == length ? zeros : 0));
  }

  @Override
  public void finish() throws IOException {
    writer.finish();
    file.keep();
  }

  @Override
  public void close() throws IOException {
    try (file) {
      writer.close();
    }
  }
}
