package io.intarsia.nbd;

import io.intarsia.bytes.work.Waits;
import io.intarsia.library.error.LibraryException;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/** A request in flight. One thread receives the replies while another waits. */
final class ClientRequest {
  private static final int MAX_EXTENTS = 1 << 16;
  private static final int MAX_CONTEXTS = 2;

  /** An error chunk starts with the error number and the message length. */
  private static final int ERROR_HEAD = 6;

  private final long offset;
  private final int length;
  private final byte @Nullable [] target;
  private final int targetOffset;
  private final Map<Integer, List<Extent>> extents = new HashMap<>();
  private final CountDownLatch done = new CountDownLatch(1);
  private long received;
  private @Nullable IOException problem;

  /** A range of the disk, and the flags that a context has for it. */
  record Extent(long start, long end, int flags) {}

  /** The target is null except for a read. */
  ClientRequest(long offset, int length, byte @Nullable [] target, int targetOffset) {
    this.offset = offset;
    this.length = length;
    this.target = target;
    this.targetOffset = targetOffset;
  }

  long offset() {
    return offset;
  }

  int length() {
    return length;
  }

  /** The extents, by context ID. */
  Map<Integer, List<Extent>> extents() {
    return extents;
  }

  void readSimpleReply(DataInputStream in, int error) throws IOException {
    if (error != 0) {
      setError(error, "");
    } else if (target != null) {
      in.readFully(target, position(offset, length), length);
    }
  }

  void readChunk(DataInputStream in, int type, int bytes) throws IOException {
    if (type == Protocol.REPLY_OFFSET_DATA && target != null && bytes > Long.BYTES) {
      in.readFully(target, position(in.readLong(), bytes - Long.BYTES), bytes - Long.BYTES);
    } else if (type == Protocol.REPLY_OFFSET_HOLE && target != null && bytes == 12) {
      long start = in.readLong();
      int count = in.readInt();
      int at = position(start, count);
      Arrays.fill(target, at, at + count, (byte) 0);
    } else if (type == Protocol.REPLY_BLOCK_STATUS && target == null && bytes % 8 == 4) {
      readExtents(in, bytes / 8);
    } else if ((type & 1 << 15) != 0 && bytes >= ERROR_HEAD) {
      ByteBuffer error = ByteBuffer.wrap(ClientHandshake.message(in, bytes));
      int text = Math.min(Short.toUnsignedInt(error.getShort(Integer.BYTES)), bytes - ERROR_HEAD);
      setError(
          error.getInt(0), new String(error.array(), ERROR_HEAD, text, StandardCharsets.UTF_8));
    } else if (type != 0 || bytes != 0) {
      throw new IOException("the NBD server violated the protocol");
    }
  }

  /** Where in the target these bytes belong. */
  private int position(long start, int count) throws IOException {
    if (start < offset || count < 0 || start - offset > length - (long) count) {
      throw new IOException("the NBD server sent data that was not requested");
    }
    received += count;
    return targetOffset + (int) (start - offset);
  }

  private void readExtents(DataInputStream in, int count) throws IOException {
    List<Extent> list = new ArrayList<>();
    if (extents.put(in.readInt(), list) != null || extents.size() > MAX_CONTEXTS) {
      throw new IOException("the NBD server sent extents that were not requested");
    }
    long at = offset;
    for (int i = 0; i < count; i++) {
      Extent extent = new Extent(at, at + Integer.toUnsignedLong(in.readInt()), in.readInt());
      if (list.size() < MAX_EXTENTS) {
        list.add(extent);
      }
      at = extent.end;
    }
  }

  private void setError(int error, String text) throws IOException {
    if (error == Protocol.ESHUTDOWN) {
      throw new IOException(
          "the server is shutting down"); // it exits only after its clients disconnect
    }
    String reason = text.isEmpty() ? "error " + error : text;
    String verb = target == null ? "access" : "read";
    problem =
        new LibraryException(
            "the NBD server cannot " + verb + " the disk at byte " + offset + ": " + reason);
  }

  /** Ends the wait after the last reply. */
  void finish() throws IOException {
    if (problem == null && target != null && received != length) {
      throw new IOException("the server sent only " + received + " of " + length + " bytes");
    }
    done.countDown();
  }

  /** Ends the wait without an answer. */
  void fail(IOException cause) {
    problem = cause;
    done.countDown();
  }

  void await() throws IOException {
    Waits.await("the NBD server", done::await);
    if (problem != null) {
      throw problem;
    }
  }
}
