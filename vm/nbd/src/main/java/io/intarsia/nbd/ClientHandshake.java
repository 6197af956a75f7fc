package io.intarsia.nbd;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.library.error.LibraryException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The client's side of the negotiation with a server. */
final class ClientHandshake {
  private static final String ALLOCATION = "base:allocation";
  private static final String BITMAP = "qemu:dirty-bitmap:";

  /** The protocol's limit on the minimum block size. */
  private static final int MAX_MIN_BLOCK_BYTES = 1 << 16;

  /** The limit for messages other than disk data. */
  static final int MAX_MESSAGE = 1 << 16;

  /** Zeros that end the reply to NBD_OPT_EXPORT_NAME. */
  private static final int RESERVED_BYTES = 124;

  private final DataInputStream in;
  private final DataOutputStream out;
  private int flags;
  private long size;
  private int minBlockBytes = 1;
  private int maxBlockBytes = Protocol.MAX_DATA;

  ClientHandshake(DataInputStream in, DataOutputStream out) {
    this.in = in;
    this.out = out;
  }

  /** Continues this negotiation on the streams of a TLS connection. */
  ClientHandshake continueOn(DataInputStream secureIn, DataOutputStream secureOut) {
    ClientHandshake next = new ClientHandshake(secureIn, secureOut);
    next.flags = flags;
    return next;
  }

  /**
   * The negotiated properties of an export.
   *
   * @param minBlockBytes the alignment of requests in bytes, except at the end of the disk
   * @param maxBlockBytes the maximum request length in bytes
   * @param structured whether the server sends structured replies
   * @param context the id of the dirty bitmap if one was requested, else that of the allocation;
   *     null if unsupported
   */
  record ExportInfo(
      long size,
      int minBlockBytes,
      int maxBlockBytes,
      boolean structured,
      @Nullable Integer context) {}

  private record Reply(int type, DataInputStream data, String text) {}

  void greet() throws IOException {
    if (in.readLong() != Protocol.NBDMAGIC || in.readLong() != Protocol.IHAVEOPT) {
      throw new LibraryException("the peer is not an NBD server, or uses the oldstyle handshake");
    }
    int known = Protocol.FLAG_FIXED_NEWSTYLE | Protocol.FLAG_NO_ZEROES;
    flags = in.readUnsignedShort() & known;
    out.writeInt(flags);
  }

  /** Negotiates STARTTLS; the TLS handshake must follow. */
  void startTls() throws IOException {
    if ((flags & Protocol.FLAG_FIXED_NEWSTYLE) == 0) {
      throw new LibraryException("the NBD server does not support TLS; use nbd://");
    }
    option(Protocol.OPT_STARTTLS, _ -> {});
    require(reply(Protocol.OPT_STARTTLS), "TLS");
  }

  /** Selects an export, with the block status of a QEMU dirty bitmap, or else of the allocation. */
  ExportInfo choose(String export, @Nullable String bitmap) throws IOException {
    boolean isFixed = (flags & Protocol.FLAG_FIXED_NEWSTYLE) != 0;
    boolean structured = isFixed && negotiateStructuredReplies();
    String wanted = bitmap == null ? ALLOCATION : BITMAP + bitmap;
    Integer context = structured ? context(export, wanted) : null;
    String what = "'" + export + "'";
    if (!isFixed || !go(export, what)) {
      exportName(export, what);
    }
    if (bitmap != null && context == null) {
      throw new LibraryException("the NBD server has no dirty bitmap '" + bitmap + "' for " + what);
    }
    if (size < 0
        || Integer.bitCount(minBlockBytes) != 1
        || minBlockBytes > Math.min(maxBlockBytes, MAX_MIN_BLOCK_BYTES)) {
      throw new LibraryException("the NBD server reported an invalid export size or block size");
    }
    return new ExportInfo(size, minBlockBytes, maxBlockBytes, structured, context);
  }

  private boolean negotiateStructuredReplies() throws IOException {
    option(Protocol.OPT_STRUCTURED_REPLY, _ -> {});
    return reply(Protocol.OPT_STRUCTURED_REPLY).type == Protocol.REP_ACK;
  }

  /** Selects the export with NBD_OPT_GO; false if the server does not support that option. */
  private boolean go(String export, String what) throws IOException {
    option(
        Protocol.OPT_GO,
        data -> {
          write(data, export);
          data.writeShort(1);
          data.writeShort(Protocol.INFO_BLOCK_SIZE);
        });
    Reply each = reply(Protocol.OPT_GO);
    if (each.type == Protocol.REP_ERR_UNSUP) {
      return false;
    }
    for (; require(each, what).type == Protocol.REP_INFO; each = reply(Protocol.OPT_GO)) {
      parseInfo(each.data);
    }
    return true;
  }

  /** Selects the export with the only option that every newstyle server supports. */
  private void exportName(String export, String what) throws IOException {
    option(Protocol.OPT_EXPORT_NAME, data -> data.write(export.getBytes(StandardCharsets.UTF_8)));
    try {
      size = in.readLong();
    } catch (EOFException e) {
      throw new LibraryException(
          "the NBD server refused " + what + " and closed the connection; check the export name",
          e);
    }
    in.skipNBytes(Short.BYTES + ((flags & Protocol.FLAG_NO_ZEROES) == 0 ? RESERVED_BYTES : 0));
  }

  /** Negotiates a metadata context, and returns its ID; null if the server lacks it. */
  private @Nullable Integer context(String export, String wanted) throws IOException {
    option(
        Protocol.OPT_SET_META_CONTEXT,
        data -> {
          write(data, export);
          data.writeInt(1);
          write(data, wanted);
        });
    Integer id = null;
    for (Reply each = reply(Protocol.OPT_SET_META_CONTEXT);
        each.type == Protocol.REP_META_CONTEXT;
        each = reply(Protocol.OPT_SET_META_CONTEXT)) {
      int number = each.data.readInt();
      String name = new String(each.data.readAllBytes(), StandardCharsets.UTF_8);
      if (wanted.equals(name)) {
        id = number;
      }
    }
    return id;
  }

  private void parseInfo(DataInputStream info) throws IOException {
    int kind = info.readUnsignedShort();
    if (kind == Protocol.INFO_EXPORT) {
      size = info.readLong();
    } else if (kind == Protocol.INFO_BLOCK_SIZE) {
      minBlockBytes = Math.max(1, info.readInt());
      info.skipNBytes(Integer.BYTES); // preferred block size
      int bound = info.readInt(); // unsigned
      maxBlockBytes = bound <= 0 ? maxBlockBytes : Math.min(maxBlockBytes, bound);
    }
  }

  private static void write(DataOutputStream data, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    data.writeInt(bytes.length);
    data.write(bytes);
  }

  private void option(int option, IoConsumer<DataOutputStream> content) throws IOException {
    ByteArrayOutputStream data = new ByteArrayOutputStream();
    content.accept(new DataOutputStream(data));
    out.writeLong(Protocol.IHAVEOPT);
    out.writeInt(option);
    out.writeInt(data.size());
    data.writeTo(out);
    out.flush();
  }

  private Reply reply(int option) throws IOException {
    if (in.readLong() != Protocol.OPTION_REPLY_MAGIC || in.readInt() != option) {
      throw new IOException("the NBD server violated the protocol");
    }
    int type = in.readInt();
    byte[] data = message(in, in.readInt());
    return new Reply(
        type,
        new DataInputStream(new ByteArrayInputStream(data)),
        new String(data, StandardCharsets.UTF_8));
  }

  /** Reads a message of bounded length. */
  static byte[] message(DataInputStream in, int length) throws IOException {
    if (length < 0 || length > MAX_MESSAGE) {
      throw new IOException("invalid NBD message length: " + length);
    }
    byte[] data = new byte[length];
    in.readFully(data);
    return data;
  }

  private static Reply require(Reply reply, String what) throws LibraryException {
    if (reply.type < 0) {
      String reason =
          reply.type == Protocol.REP_ERR_TLS_REQD
              ? "TLS is required; use nbds://"
              : reply.text.isEmpty() ? "error " + (reply.type & 0xFFFF) : reply.text;
      throw new LibraryException("the NBD server refused " + what + ": " + reason);
    }
    return reply;
  }
}
