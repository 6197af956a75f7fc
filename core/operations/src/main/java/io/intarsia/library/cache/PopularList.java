package io.intarsia.library.cache;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.transfer.SpooledStream;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/**
 * The list that {@link Contents#popular} writes: chunks grouped by rank, with the most widely
 * shared in rank 0.
 */
final class PopularList {
  /** Each rank covers about an eighth of the cache size. */
  static final int RANKS = 16;

  private static final int END = 0;
  private static final int VERSION = 1;
  private static final int FIRST_RANK = 2;

  private PopularList() {}

  /** A listed chunk, with the id of a version that contains it and its uncompressed length. */
  record Entry(String version, int rank, Fingerprint chunk, int length) {}

  private record Chunks(DefaultVersions versions) implements Popularity.Units<Fingerprint> {
    @Override
    public List<Fingerprint> of(Fingerprint chunk) {
      return List.of(chunk);
    }

    @Override
    public long key(Fingerprint chunk) {
      return chunk.word(0);
    }

    @Override
    public int bytes(Fingerprint chunk) throws IOException {
      return (int) versions.locate(chunk).storedLength() + Fingerprint.LENGTH + Integer.BYTES;
    }
  }

  static void write(Workspace workspace, long sizeBytes, OutputStream list, Progress progress)
      throws IOException {
    DataOutputStream out = new DataOutputStream(list);
    out.writeBoolean(workspace.keys().isEncrypted());
    DefaultVersions versions = new DefaultVersions(workspace, progress);
    long listed = 2 * Math.min(sizeBytes, Long.MAX_VALUE / 2);
    int[] named = {-1};
    new Popularity<>(versions, new Chunks(versions))
        .choose(
            listed,
            (chunk, version, end) -> {
              int length = versions.locate(chunk).length();
              if (version != named[0]) {
                named[0] = version;
                out.writeByte(VERSION);
                out.write(versions.id(version).toBytes());
              }
              out.writeByte(FIRST_RANK + (int) ((end - 1.0) / listed * RANKS));
              out.write(chunk.toBytes());
              out.writeInt(length);
            });
    out.writeByte(END);
    out.flush();
  }

  /** Reads a list, and returns whether the store is encrypted. */
  static boolean read(SpooledStream list, IoConsumer<Entry> visitor) throws IOException {
    try (DataInputStream in = list.read()) {
      boolean isEncrypted = in.readBoolean();
      String version = "";
      byte[] name = new byte[Fingerprint.LENGTH];
      for (int kind = in.readUnsignedByte(); kind != END; kind = in.readUnsignedByte()) {
        in.readFully(name);
        if (kind == VERSION) {
          version = Fingerprint.read(name, 0).toHex();
        } else {
          visitor.accept(
              new Entry(version, kind - FIRST_RANK, Fingerprint.read(name, 0), in.readInt()));
        }
      }
      return isEncrypted;
    }
  }
}
