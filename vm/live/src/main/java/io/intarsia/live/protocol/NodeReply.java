package io.intarsia.live.protocol;

import io.intarsia.library.error.LibraryException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;

/**
 * A node's answer to a {@link NodeMessage}.
 *
 * @param value a size or a session; with {@code IN_USE}, 1 if that client's host did not answer
 * @param data what was read or, unless the status is {@code DONE}, the reason
 */
public record NodeReply(Status status, long value, byte[] data) {
  public static final NodeReply DONE = done(0, new byte[0]);

  /** The names are part of the protocol. */
  public enum Status {
    DONE,
    /** A client on another host than the sender's uses the disk. */
    IN_USE,
    /** Another host has written since the sender's oldest request began to wait. */
    OVERTAKEN,
    /** The node no longer has the live image. */
    GONE,
    /** The session has ended, the node is stopping, or a guest has to wait for the store. */
    TRY_AGAIN,
    NO_SPACE,
    FAILED
  }

  public static NodeReply done(long value, byte[] data) {
    return new NodeReply(Status.DONE, value, data);
  }

  public static NodeReply of(Status status, String reason) {
    return new NodeReply(status, 0, reason.getBytes(StandardCharsets.UTF_8));
  }

  public boolean isDone() {
    return status == Status.DONE;
  }

  public String reason() {
    return new String(data, StandardCharsets.UTF_8);
  }

  /** Returns this reply if it reports success, and otherwise throws its reason. */
  public NodeReply orThrow() throws IOException {
    return switch (status) {
      case DONE -> this;
      case NO_SPACE -> throw new FileSystemException(reason(), null, "No space left on device");
      default -> throw new LibraryException(reason());
    };
  }

  public byte[] encode() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(data.length + 32);
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeUTF(status.name());
    out.writeLong(value);
    out.write(data);
    return bytes.toByteArray();
  }

  static NodeReply decode(byte[] bytes) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    return new NodeReply(NodeMessage.readName(in, Status.class), in.readLong(), in.readAllBytes());
  }
}
