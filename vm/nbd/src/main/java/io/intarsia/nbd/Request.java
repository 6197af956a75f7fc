package io.intarsia.nbd;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A request. The offset is negative if out of range; the length is up to 4 GiB - 1 bytes. */
record Request(int flags, int command, long cookie, long offset, long length) {

  /** Reads the next request without its payload; null if the client has closed its socket. */
  static @Nullable Request read(DataInputStream in) throws IOException {
    int magic;
    try {
      magic = in.readInt();
    } catch (EOFException e) {
      return null;
    }
    if (magic != Protocol.REQUEST_MAGIC) {
      throw new IOException("a client sent an invalid request");
    }
    return new Request(
        in.readUnsignedShort(),
        in.readUnsignedShort(),
        in.readLong(),
        in.readLong(),
        Integer.toUnsignedLong(in.readInt()));
  }

  boolean has(int flag) {
    return (flags & flag) != 0;
  }

  /** Throws {@link RequestException} if the request is invalid for this export. */
  void check(Export export, boolean allocation) throws RequestException {
    int allowed = Protocol.CMD_FLAG_FUA;
    boolean writes = false;
    switch (command) {
      case Protocol.CMD_READ -> allowed |= Protocol.CMD_FLAG_DF;
      case Protocol.CMD_FLUSH, Protocol.CMD_CACHE -> {}
      case Protocol.CMD_WRITE, Protocol.CMD_TRIM -> writes = true;
      case Protocol.CMD_WRITE_ZEROES -> {
        writes = true;
        allowed |= Protocol.CMD_FLAG_NO_HOLE | Protocol.CMD_FLAG_FAST_ZERO;
      }
      case Protocol.CMD_BLOCK_STATUS -> {
        allowed |= Protocol.CMD_FLAG_REQ_ONE;
        require(allocation, "base:allocation was not negotiated");
      }
      default -> throw invalid("unknown command " + command);
    }
    require((flags & ~allowed) == 0, "unknown flags: " + flags);
    if (writes && export.isReadOnly()) {
      throw new RequestException(Protocol.EPERM, export.name() + " is read-only");
    }
    if (command != Protocol.CMD_FLUSH) {
      checkRange(export.size());
    }
  }

  private void checkRange(long size) throws RequestException {
    require(length > 0, "the request length is zero");
    if (command == Protocol.CMD_READ || command == Protocol.CMD_WRITE) {
      require(length <= Protocol.MAX_DATA, "the request exceeds 32 MiB");
    }
    if (offset < 0 || offset > size - length) {
      boolean grows = command == Protocol.CMD_WRITE || command == Protocol.CMD_WRITE_ZEROES;
      throw new RequestException(
          grows ? Protocol.ENOSPC : Protocol.EINVAL,
          "the request extends beyond the end of the disk");
    }
  }

  private static void require(boolean condition, String problem) throws RequestException {
    if (!condition) {
      throw invalid(problem);
    }
  }

  private static RequestException invalid(String message) {
    return new RequestException(Protocol.EINVAL, message);
  }
}
