package io.intarsia.backup.restore;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.CoarseRanges;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.Zeros;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.nbd.RemoteDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import tools.jackson.databind.JsonNode;

/**
 * Makes an image equal to a stored disk in two passes. {@link #compare} reads all of both and
 * changes nothing, so it finds any damage in the store. {@link #write} revisits only what differs.
 */
final class ImagePatch {
  private static final int BLOCK = 4096;
  private static final int WINDOW = 1 << 20;
  private static final int MAX_RANGES = 1 << 16;

  /** Keeps each flush well below the NBD client's timeout. */
  private static final int FLUSH_BYTES = 256 << 20;

  private final ServedImage served;
  private final long sizeBytes;
  private final Progress progress;
  private RangeList differing = new RangeList();
  private long writtenBytes;
  private long flushedBytes;

  @FunctionalInterface
  private interface Difference {
    /** {@code wanted[from, to)} belongs at {@code start + from}. */
    void found(long start, byte[] wanted, int from, int to) throws IOException;
  }

  ImagePatch(ServedImage served, long sizeBytes, Progress progress) {
    this.served = served;
    this.sizeBytes = sizeBytes;
    this.progress = progress;
  }

  ServedImage served() {
    return served;
  }

  Path path() {
    return served.image().path();
  }

  /** Whether the image must be resized. Fails if it cannot take the disk. */
  boolean needsResize() throws IOException {
    long size = served.image().info().path("virtual-size").longValue();
    boolean isFixed = !Files.isRegularFile(path()) && served.image().format().equals("raw");
    if (isFixed && size < sizeBytes) {
      throw new LibraryException(
          path() + " is too small for the backup; extend it to " + sizeBytes + " bytes");
    }
    return !isFixed && size != sizeBytes;
  }

  /** Finds the differences, and returns how much the image will grow. */
  ImageGrowth compare(ByteSource stored) throws IOException {
    ImageGrowth growth = ImageGrowth.of(served, sizeBytes);
    differing = new RangeList();
    differing.add(0, sizeBytes);
    differing = served.read(current -> differences(stored, current, growth));
    return growth;
  }

  private RangeList differences(ByteSource stored, RemoteDisk current, ImageGrowth growth)
      throws IOException {
    // What a resize adds is compared again, whatever the format fills it with.
    long added = current.size() < sizeBytes ? current.size() / BLOCK * BLOCK : sizeBytes;
    CoarseRanges ranges = new CoarseRanges(MAX_RANGES);
    visit(
        "comparing ",
        stored,
        current,
        (start, wanted, from, to) -> {
          if (start + from < added) {
            ranges.add(start + from, Math.min(added, start + to));
          }
          for (int block = from; block < to; block += BLOCK) {
            if (!Zeros.isZero(wanted, block, Math.min(BLOCK, to - block))) {
              growth.addWrite(start + block);
            }
          }
        });
    if (added < sizeBytes) {
      ranges.add(added, sizeBytes);
    }
    return ranges.list();
  }

  /** Follows {@link #compare}. Returns the number of bytes written, once they are durable. */
  long write(ByteSource stored) throws IOException {
    if (needsResize()) {
      resize();
    }
    return served.write(current -> {
      visit(
          "restoring ",
          stored,
          current,
          (start, wanted, from, to) ->
              write(current, start + from, Arrays.copyOfRange(wanted, from, to)));
      flush(current);
      return writtenBytes;
    });
  }

  private void resize() throws IOException {
    HostImage image = served.image();
    String path = path().toString();
    // Bitmaps do not record a truncation. Without them, the next backup reads the whole disk.
    for (JsonNode bitmap : image.info().at("/format-specific/data/bitmaps")) {
      if (bitmap.path("name").asString("").startsWith("intarsia-")) {
        Virsh.qemuImg(
            "bitmap", "--remove", "-f", image.format(), path, bitmap.path("name").asString(""));
      }
    }
    Virsh.qemuImg("resize", "--shrink", "-f", image.format(), path, Long.toString(sizeBytes));
  }

  private void write(RemoteDisk current, long offset, byte[] data) throws IOException {
    try {
      current.write(offset, data);
    } catch (LibraryException e) {
      throw writeFailure(e);
    }
    writtenBytes += data.length;
    if (writtenBytes - flushedBytes >= FLUSH_BYTES) {
      flush(current);
    }
  }

  private void flush(RemoteDisk current) throws IOException {
    try {
      current.flush();
    } catch (LibraryException e) {
      throw writeFailure(e);
    }
    flushedBytes = writtenBytes;
  }

  private LibraryException writeFailure(LibraryException cause) throws IOException {
    boolean isFull =
        Files.isRegularFile(path()) && Files.getFileStore(path()).getUsableSpace() < 2 * WINDOW;
    String reason = isFull ? "no space is left on its file system" : cause.getMessage();
    return new LibraryException("cannot write to " + path() + ": " + reason, cause);
  }

  /** Visits each run of blocks that differ. The image counts as zeros beyond its end. */
  private void visit(String task, ByteSource stored, RemoteDisk current, Difference visitor)
      throws IOException {
    // Holes that both disks have are skipped, and must not count against a bandwidth limit.
    long[] total = {0};
    windows(stored, current, (start, end) -> total[0] += end - start);
    progress.begin(task + path(), total[0]);
    windows(
        stored,
        current,
        (start, end) -> {
          int length = (int) (end - start);
          byte[] wanted = stored.read(start, length);
          byte[] found = new byte[length];
          if (start < current.size()) {
            current.read(start, found, 0, (int) Math.min(length, current.size() - start));
          }
          for (int from = 0, to = 0; from < length; from = to += BLOCK) {
            while (to < length && differs(wanted, found, to, Math.min(length, to + BLOCK))) {
              to = Math.min(length, to + BLOCK);
            }
            if (to > from) {
              visitor.found(start, wanted, from, to);
            }
          }
          progress.advance(length);
        });
    progress.end();
  }

  private static boolean differs(byte[] a, byte[] b, int from, int to) {
    return !Arrays.equals(a, from, to, b, from, to);
  }

  /** Visits the parts of the differing ranges in which either disk has data. */
  private void windows(ByteSource stored, RemoteDisk current, RangeList.Visitor visitor)
      throws IOException {
    differing.visit(
        0,
        sizeBytes,
        (from, to) -> {
          for (long pos = from, data; pos < to && (data = nextData(stored, current, pos)) < to; ) {
            long start = data - data % BLOCK;
            pos = Math.min(to, start + WINDOW);
            visitor.range(start, pos);
          }
        });
  }

  private static long nextData(ByteSource stored, RemoteDisk current, long offset)
      throws IOException {
    long data = current.nextData(offset);
    if (data >= current.size()) {
      return stored.nextData(offset);
    }
    return data == offset ? offset : Math.min(data, stored.nextData(offset));
  }
}
