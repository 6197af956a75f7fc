package io.intarsia.nbd;

import io.intarsia.bytes.Zeros;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Executes requests and sends the replies. An {@link IOException} is a connection error. */
final class RequestHandler {
  /** The ID of {@code base:allocation}, the only metadata context. */
  static final int ALLOCATION = 1;

  /** The most extents in one reply; clients query again for the rest. */
  private static final int MAX_EXTENTS = 4096;

  /** The smallest piece, in bytes, for which checking for a hole pays off. */
  private static final int MIN_HOLE = 64 << 10;

  /**
   * Shorter holes between data are reported as data. Most files end in one, and a client would need
   * several requests for each.
   */
  private static final int MIN_REPORTED_HOLE = 4096;

  private final Export export;
  private final boolean structured;
  private final ClientChannel wire;
  private final Replies replies;
  private final CopiedRanges copied;

  RequestHandler(Session session, ClientChannel wire, CopiedRanges copied) {
    this.copied = copied;
    this.export = session.export();
    this.structured = session.structured();
    this.wire = wire;
    this.replies = new Replies(wire, structured);
  }

  void refuse(Request request, RequestException error) throws IOException {
    replies.failed(request, error);
  }

  /** Writes part of a request; returns the error, or null. */
  @Nullable RequestException write(long offset, ByteBuffer buffer, int length) {
    try {
      export.write(offset, buffer, length);
      return null;
    } catch (RequestException e) {
      return e;
    }
  }

  /** Replies to a write whose pieces are all written, or one of which failed. */
  void written(Request request, @Nullable RequestException failure) throws IOException {
    try {
      if (failure != null) {
        throw failure;
      }
      completeWrite(request);
    } catch (RequestException e) {
      replies.failed(request, e);
    }
  }

  private void completeWrite(Request request) throws IOException, RequestException {
    if (request.has(Protocol.CMD_FLAG_FUA)) {
      export.flush();
    }
    replies.done(request);
  }

  void flush(Request request) throws IOException {
    try {
      export.flush();
      replies.done(request);
    } catch (RequestException e) {
      replies.failed(request, e);
    }
  }

  /** Executes any request other than a write or a flush. */
  void execute(Request request, ByteBuffer buffer) throws IOException {
    try {
      switch (request.command()) {
        case Protocol.CMD_READ -> read(request, buffer);
        case Protocol.CMD_BLOCK_STATUS -> status(request, buffer);
        case Protocol.CMD_CACHE -> cache(request, buffer);

        case Protocol.CMD_WRITE_ZEROES -> {
          zero(request, buffer);
          completeWrite(request);
        }
        default -> {
          export.zero(request.offset(), request.length());
          completeWrite(request);
        }
      }
    } catch (RequestException e) {
      replies.failed(request, e);
    }
  }

  private void read(Request request, ByteBuffer buffer) throws IOException, RequestException {
    if (!structured) {
      readSimple(request, buffer);
      return;
    }
    if (request.has(Protocol.CMD_FLAG_DF) && request.length() > Buffers.DATA) {
      throw new RequestException(
          Protocol.EOVERFLOW, "the request is too long for an unfragmented reply");
    }
    long end = request.offset() + request.length();
    for (long at = request.offset(); at < end; ) {
      int length = (int) Math.min(end - at, Buffers.DATA);
      long data = length < MIN_HOLE ? at : export.seek(true, at, end);
      if (data - at >= length && !request.has(Protocol.CMD_FLAG_DF)) {
        replies.hole(request, data == end, at, data - at);
        at = data;
      } else {
        export.read(at, buffer, length);
        replies.data(request, at + length == end, at, buffer, length);
        at += length;
      }
    }
  }

  /** Once the first piece is sent, an error can only be reported by closing the connection. */
  private void readSimple(Request request, ByteBuffer buffer) throws IOException, RequestException {
    int length = (int) Math.min(request.length(), Buffers.DATA);
    export.read(request.offset(), buffer, length);
    wire.lockSending();
    try {
      replies.simpleData(request, buffer, length);
      for (long done = length; done < request.length(); done += length) {
        length = (int) Math.min(request.length() - done, Buffers.DATA);
        export.read(request.offset() + done, buffer, length);
        wire.send(buffer.slice(Buffers.HEAD, length));
      }
    } catch (RequestException e) {
      throw new IOException(e);
    } finally {
      wire.unlockSending();
    }
  }

  /** Prefetches a range, up to the maximum read size. */
  private void cache(Request request, ByteBuffer buffer) throws IOException, RequestException {
    long end = request.offset() + Math.min(request.length(), Protocol.MAX_DATA);
    for (long at = request.offset(); at < end; at += Buffers.DATA) {
      export.read(at, buffer, (int) Math.min(end - at, Buffers.DATA));
    }
    replies.done(request);
  }

  private void zero(Request request, ByteBuffer buffer) throws RequestException {
    if (!request.has(Protocol.CMD_FLAG_NO_HOLE)) {
      export.zero(request.offset(), request.length());
      return;
    }
    if (request.has(Protocol.CMD_FLAG_FAST_ZERO)) {
      throw new RequestException(
          Protocol.ENOTSUP, "fast zeroing is not supported with NBD_CMD_FLAG_NO_HOLE");
    }
    Zeros.fill(buffer, Buffers.HEAD, Buffers.DATA);
    long end = request.offset() + request.length();
    for (long at = request.offset(); at < end; at += Buffers.DATA) {
      export.write(at, buffer, (int) Math.min(end - at, Buffers.DATA));
    }
  }

  private void status(Request request, ByteBuffer buffer) throws IOException, RequestException {
    int maxExtents = request.has(Protocol.CMD_FLAG_REQ_ONE) ? 1 : MAX_EXTENTS;
    ByteBuffer extents = buffer.slice(Buffers.HEAD, maxExtents * 2 * Integer.BYTES);
    long end = request.offset() + request.length();
    long at = request.offset();
    while (at < end && extents.hasRemaining()) {
      long data = export.seek(true, at, end);
      long next = data > at ? data : endOfData(at, end);
      if (next > at) { // otherwise a concurrent write changed the range between the two queries
        extents.putInt((int) (next - at)).putInt(data > at ? Protocol.STATE_HOLE_ZERO : 0);
        at = next;
      }
    }
    copied.answered(request, at);
    replies.status(request, ALLOCATION, buffer, extents.position());
  }

  private long endOfData(long from, long end) throws RequestException {
    long at = from;
    while (at < end) {
      // Short steps, because a live image searches its bitmap up to the limit each time.
      long hole = export.seek(false, at, Math.min(end, at + Protocol.MAX_DATA));
      long limit = Math.min(end, hole + MIN_REPORTED_HOLE);
      at = hole == end ? end : export.seek(true, hole, limit);
      if (at == limit) {
        return hole;
      }
    }
    return end;
  }
}
