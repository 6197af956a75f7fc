package io.intarsia.nbd;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The fixed newstyle negotiation. Options negotiated before TLS are discarded after it. */
final class Handshake {
  private static final int MAX_OPTIONS = 32;
  private static final int MAX_OPTION_BYTES = 64 << 10;
  private static final int OLD_STYLE_PADDING = 124;
  private static final int PREFERRED_BLOCK = 4096;
  private static final String ALLOCATION = "base:allocation";

  private final ClientChannel wire;
  private final OpenExports exports;
  private final HandshakeTimer timer;
  private final @Nullable TlsIdentity identity;

  private boolean encrypted;
  private boolean padded;
  private boolean structured;
  private @Nullable String allocationOf;
  private @Nullable Session chosen;

  /** Options that the client may still send. */
  private int remainingOptions = MAX_OPTIONS;

  Handshake(
      ClientChannel wire,
      OpenExports exports,
      @Nullable TlsIdentity identity,
      HandshakeTimer timer) {
    this.wire = wire;
    this.timer = timer;
    this.exports = exports;
    this.identity = identity;
  }

  /** Returns null if the client aborts or the negotiation fails. */
  @Nullable Session run() throws IOException {
    int offered = Protocol.FLAG_FIXED_NEWSTYLE | Protocol.FLAG_NO_ZEROES;
    send(
        ByteBuffer.allocate(18)
            .putLong(Protocol.NBDMAGIC)
            .putLong(Protocol.IHAVEOPT)
            .putShort((short) offered));
    int flags = wire.in().readInt();
    padded = (flags & Protocol.FLAG_NO_ZEROES) == 0;
    boolean more = (flags & ~offered) == 0;
    while (more && chosen == null && remainingOptions-- > 0) {
      more = option();
    }
    return chosen;
  }

  /** Handles one option; returns false if the negotiation must end. */
  private boolean option() throws IOException {
    if (wire.in().readLong() != Protocol.IHAVEOPT) {
      return false;
    }
    int option = wire.in().readInt();
    int length = wire.in().readInt();
    if (length < 0 || length > MAX_OPTION_BYTES) {
      reply(option, Protocol.REP_ERR_TOO_BIG, text("the option exceeds 64 KiB"));
      return false;
    }
    byte[] data = wire.in().readNBytes(length);
    if (option == Protocol.OPT_EXPORT_NAME) {
      exportName(data);
      return false;
    }
    try {
      answer(option, new OptionData(data));
    } catch (OptionException e) {
      reply(option, e.reply, text(e.getMessage()));
    }
    return option != Protocol.OPT_ABORT;
  }

  private void answer(int option, OptionData data) throws IOException, OptionException {
    if (identity != null
        && !encrypted
        && option != Protocol.OPT_STARTTLS
        && option != Protocol.OPT_ABORT) {
      throw new OptionException(Protocol.REP_ERR_TLS_REQD, "this server requires TLS");
    }
    switch (option) {
      case Protocol.OPT_ABORT -> acknowledge(option);
      case Protocol.OPT_STARTTLS -> startTls(data);
      case Protocol.OPT_LIST -> list(data);
      case Protocol.OPT_INFO, Protocol.OPT_GO -> info(option, data);
      case Protocol.OPT_STRUCTURED_REPLY -> {
        data.end();
        acknowledge(option);
        structured = true;
      }
      case Protocol.OPT_LIST_META_CONTEXT, Protocol.OPT_SET_META_CONTEXT -> contexts(option, data);
      default -> throw new OptionException(Protocol.REP_ERR_UNSUP, "unsupported option");
    }
  }

  private void startTls(OptionData data) throws IOException, OptionException {
    data.end();
    if (encrypted) {
      throw new OptionException(Protocol.REP_ERR_INVALID, "the connection is already encrypted");
    }
    if (identity == null) {
      throw new OptionException(
          Protocol.REP_ERR_POLICY, "TLS is not configured on this NBD server");
    }
    acknowledge(Protocol.OPT_STARTTLS);
    wire.encrypt(identity);
    encrypted = true;
    structured = false;
    allocationOf = null;
  }

  private void list(OptionData data) throws IOException, OptionException {
    data.end();
    List<String> names = exports.names();
    for (String name : names) {
      byte[] bytes = text(name);
      reply(
          Protocol.OPT_LIST,
          Protocol.REP_SERVER,
          ByteBuffer.allocate(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes));
    }
    remainingOptions += names.size() * MAX_OPTIONS;
    acknowledge(Protocol.OPT_LIST);
  }

  private void info(int option, OptionData data) throws IOException, OptionException {
    String name = data.string();
    boolean wantsName = false;
    boolean wantsBlockSize = false;
    for (int count = data.shortNumber(); count > 0; count--) {
      int wanted = data.shortNumber();
      wantsName |= wanted == Protocol.INFO_NAME;
      wantsBlockSize |= wanted == Protocol.INFO_BLOCK_SIZE;
    }
    data.end();
    OpenExports.Handle handle = open(name);
    Export export = handle.export();
    boolean kept = false;
    try {
      ByteBuffer size = information(Protocol.INFO_EXPORT, Long.BYTES + Short.BYTES);
      size.putLong(export.size()).putShort((short) export.flags(structured));
      reply(option, Protocol.REP_INFO, size);
      if (wantsName) {
        byte[] bytes = text(name.isEmpty() ? export.name() : name);
        reply(option, Protocol.REP_INFO, information(Protocol.INFO_NAME, bytes.length).put(bytes));
      }
      if (wantsBlockSize) {
        ByteBuffer sizes = information(Protocol.INFO_BLOCK_SIZE, 3 * Integer.BYTES);
        sizes.putInt(1).putInt(PREFERRED_BLOCK).putInt(Protocol.MAX_DATA);
        reply(option, Protocol.REP_INFO, sizes);
      }
      acknowledge(option);
      if (option == Protocol.OPT_GO) {
        choose(handle, name);
        kept = true;
      }
    } finally {
      if (!kept) {
        exports.release(handle, Disconnect.REQUESTED);
      }
    }
  }

  private OpenExports.Handle open(String name) throws OptionException {
    timer.stop();
    try {
      return exports.acquire(name, wire);
    } catch (IOException | RuntimeException e) {
      throw new OptionException(Protocol.REP_ERR_UNKNOWN, String.valueOf(e.getMessage()));
    } finally {
      timer.resume();
    }
  }

  private void choose(OpenExports.Handle handle, String name) {
    chosen = new Session(handle, structured, structured && name.equals(allocationOf));
  }

  private static ByteBuffer information(int type, int length) {
    return ByteBuffer.allocate(Short.BYTES + length).putShort((short) type);
  }

  private void contexts(int option, OptionData data) throws IOException, OptionException {
    boolean set = option == Protocol.OPT_SET_META_CONTEXT;
    if (set) {
      allocationOf = null;
    }
    if (!structured) {
      throw new OptionException(
          Protocol.REP_ERR_INVALID,
          "the NBD client must enable structured replies before using this option");
    }
    String name = data.string();
    int queries = data.number();
    boolean found = queries == 0 && !set;
    for (int i = 0; i != queries; i++) { // a negative count runs into the end of the data
      String query = data.string();
      found |= query.equals(ALLOCATION) || (!set && query.equals("base:"));
    }
    data.end();
    if (found) {
      byte[] context = text(ALLOCATION);
      reply(
          option,
          Protocol.REP_META_CONTEXT,
          ByteBuffer.allocate(Integer.BYTES + context.length)
              .putInt(set ? RequestHandler.ALLOCATION : 0)
              .put(context));
    }
    acknowledge(option);
    if (set && found) {
      allocationOf = name;
    }
  }

  /** The oldest way to select an export. It has no error reply, so errors end the connection. */
  private void exportName(byte[] data) throws IOException {
    if (identity != null && !encrypted) {
      return;
    }
    try {
      String name = new OptionData(data).rest();
      OpenExports.Handle handle = open(name);
      try {
        send(
            ByteBuffer.allocate(Long.BYTES + Short.BYTES + (padded ? OLD_STYLE_PADDING : 0))
                .putLong(handle.export().size())
                .putShort((short) handle.export().flags(structured))
                .put(new byte[padded ? OLD_STYLE_PADDING : 0]));
      } catch (IOException e) {
        exports.release(handle, Disconnect.REQUESTED);
        throw e;
      }
      choose(handle, name);
    } catch (OptionException e) {
      // This option has no error reply.
    }
  }

  private void acknowledge(int option) throws IOException {
    reply(option, Protocol.REP_ACK, new byte[0]);
  }

  private void reply(int option, int type, ByteBuffer data) throws IOException {
    byte[] bytes = new byte[data.flip().remaining()];
    data.get(bytes);
    reply(option, type, bytes);
  }

  private void reply(int option, int type, byte[] data) throws IOException {
    send(
        ByteBuffer.allocate(20 + data.length)
            .putLong(Protocol.OPTION_REPLY_MAGIC)
            .putInt(option)
            .putInt(type)
            .putInt(data.length)
            .put(data));
  }

  private void send(ByteBuffer message) throws IOException {
    byte[] bytes = new byte[message.flip().remaining()];
    message.get(bytes);
    wire.send(ByteBuffer.wrap(bytes));
  }

  private static byte[] text(@Nullable String message) {
    return String.valueOf(message).getBytes(StandardCharsets.UTF_8);
  }
}
