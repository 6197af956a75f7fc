package io.intarsia.live.protocol;

import io.intarsia.store.session.NodeCalls;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A request to a node. Each type uses only some of the fields.
 *
 * @param sender the id of the host that sends it
 * @param live the ids of the live images that it concerns
 * @param number counts the requests of the session from 0
 */
public record NodeMessage(
    Type type,
    String sender,
    List<Long> live,
    long session,
    long number,
    long offset,
    long length,
    byte[] data) {

  /** The most bytes that one message reads or writes. */
  public static final int MAX_DATA_BYTES = 256 << 10;

  private static final byte[] NONE = new byte[0];

  /** The names are part of the protocol. */
  public enum Type {
    /** Puts the sender, whose name is the data, in line. Returns the size and the first sector. */
    DESCRIBE,
    /**
     * Makes the sender, whose name is the data, the writer. The length is how long its oldest
     * request has waited, in nanoseconds. Returns a new session.
     */
    ACQUIRE,
    /** The writer has no client left. */
    RELEASE,
    READ,
    WRITE,
    ZERO,
    /** Commits the writer's live images. */
    COMMIT,
    /** Like {@link #COMMIT}, but the sender may then take them over. */
    LAST_COMMIT,
    /**
     * Commits and closes an unused live image, which the sender will take over. Returns its size.
     */
    SURRENDER,
    /** The sender has taken them over. */
    MOVED,
    /** Asks the writer whether it still has a client of the disk with this origin. */
    HAS_CLIENT;

    /** Whether a failure would reach a guest as an I/O error. */
    public boolean isFromGuest() {
      return this == READ || this == WRITE || this == ZERO;
    }
  }

  public static NodeMessage of(Type type, String sender, List<Long> live) {
    return new NodeMessage(type, sender, live, 0, 0, 0, 0, NONE);
  }

  public NodeMessage inSession(long id, long requestNumber) {
    return new NodeMessage(type, sender, live, id, requestNumber, offset, length, data);
  }

  public NodeMessage withRange(long start, long bytes) {
    return new NodeMessage(type, sender, live, session, number, start, bytes, data);
  }

  public NodeMessage withData(byte[] bytes) {
    return new NodeMessage(type, sender, live, session, number, offset, length, bytes);
  }

  /** The only live image, or the first. */
  public long first() {
    return live.getFirst();
  }

  /** Sends it to the node of a host. */
  public NodeReply send(NodeCalls calls, String host, Duration timeout) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(data.length + 128);
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeUTF(type.name());
    out.writeUTF(host);
    out.writeUTF(sender);
    out.writeShort(live.size());
    for (long id : live) {
      out.writeLong(id);
    }
    for (long field : new long[] {session, number, offset, length}) {
      out.writeLong(field);
    }
    out.write(data);
    return NodeReply.decode(calls.call(host, bytes.toByteArray(), timeout));
  }

  /** Rejects a message for another host, which may have had this one's address. */
  public static NodeMessage decode(byte[] bytes, String receiver) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    Type type = readName(in, Type.class);
    boolean isForReceiver = in.readUTF().equals(receiver);
    String sender = in.readUTF();
    List<Long> live = new ArrayList<>();
    for (int count = in.readUnsignedShort(); count > 0; count--) {
      live.add(in.readLong());
    }
    if (!isForReceiver || live.isEmpty()) {
      throw new IOException("a node sent an invalid message");
    }
    return new NodeMessage(
        type,
        sender,
        List.copyOf(live),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readAllBytes());
  }

  static <E extends Enum<E>> E readName(DataInputStream in, Class<E> type) throws IOException {
    try {
      return Enum.valueOf(type, in.readUTF());
    } catch (IllegalArgumentException e) {
      throw new IOException("a node sent a message that this release does not know", e);
    }
  }
}
