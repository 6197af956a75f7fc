package io.intarsia.cluster.peer.net;

import io.intarsia.cluster.peer.ObjectRange;
import io.intarsia.store.blob.BlobStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/** What a node asks another one. */
sealed interface PeerRequest {
  int MOST_BYTES = 1 << 10;

  /** Longer ranges are never read at once. */
  int MOST_RANGE_BYTES = 64 << 20;

  /**
   * For a range.
   *
   * @param asker id of the node that asks
   * @param fetches whether it shall be fetched from the store if it is not there
   */
  record ForRange(String asker, ObjectRange range, boolean fetches) implements PeerRequest {}

  /**
   * For the filter of what the node has.
   *
   * @param known number of the filter that the asker has; 0 for none
   */
  record ForFilter(long known) implements PeerRequest {}

  /**
   * Whether a node answers.
   *
   * @param peer id of another one that the node shall ask; empty for the node itself
   */
  record ForHealth(String peer) implements PeerRequest {}

  /** As bytes. */
  default byte[] encode() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      switch (this) {
        case ForRange asked -> {
          out.writeByte(asked.fetches ? 2 : 1);
          out.writeUTF(asked.asker);
          out.writeUTF(asked.range.object());
          out.writeLong(asked.range.position());
          out.writeInt(asked.range.length());
        }
        case ForFilter asked -> {
          out.writeByte(3);
          out.writeLong(asked.known);
        }
        case ForHealth asked -> {
          out.writeByte(4);
          out.writeUTF(asked.peer);
        }
      }
    }
    return bytes.toByteArray();
  }

  /**
   * Reads {@link #encode}.
   *
   * @throws IOException if the bytes are no question
   */
  static PeerRequest decode(byte[] bytes) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    byte kind = in.readByte();
    if (kind == 3) {
      return new ForFilter(in.readLong());
    }
    if (kind == 4) {
      return new ForHealth(in.readUTF());
    }
    String asker = in.readUTF();
    ObjectRange range = new ObjectRange(in.readUTF(), in.readLong(), in.readInt());
    if ((kind != 1 && kind != 2)
        || !BlobStore.isBlob(range.object())
        || !range.object().matches("[0-9A-Za-z/.-]+")
        || range.object().contains("..")
        || range.position() < 0
        || range.length() < 1
        || range.length() > MOST_RANGE_BYTES) {
      throw new IOException("a node sent an invalid request");
    }
    return new ForRange(asker, range, kind == 2);
  }
}
