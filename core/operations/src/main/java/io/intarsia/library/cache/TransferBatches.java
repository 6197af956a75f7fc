package io.intarsia.library.cache;

import io.intarsia.bytes.sha256.Sha256Batch;
import io.intarsia.library.transfer.Group;
import io.intarsia.library.transfer.Pipe;
import io.intarsia.library.transfer.TransferBatch;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.frame.ChunkVerifier;
import io.intarsia.store.frame.Fingerprints;
import io.intarsia.store.frame.FrameCodec;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Receives what {@link Contents} sends. */
public final class TransferBatches {
  /** The approximate number of uncompressed bytes requested per call. */
  public static final long CALL_BYTES = 64L << 20;

  private TransferBatches() {}

  @FunctionalInterface
  public interface Visitor {
    void visit(TransferBatch batch) throws IOException;
  }

  @FunctionalInterface
  public interface ItemVisitor {
    void visit(Fingerprint name, byte[] bytes, int offset, int length) throws IOException;
  }

  public static void fetch(
      Contents contents, String version, List<Fingerprint> chunks, Visitor visitor)
      throws IOException {
    byte[] names = new byte[chunks.size() * Fingerprint.LENGTH];
    for (int i = 0; i < chunks.size(); i++) {
      chunks.get(i).write(names, i * Fingerprint.LENGTH);
    }
    Pipe.run(
        out -> contents.send(version, new ByteArrayInputStream(names), out),
        in -> read(new DataInputStream(in), visitor),
        _ -> {});
  }

  /** Reads batches up to the last. */
  public static void read(DataInputStream in, Visitor visitor) throws IOException {
    for (TransferBatch batch = TransferBatch.read(in);
        batch != null;
        batch = TransferBatch.read(in)) {
      visitor.visit(batch);
    }
  }

  /** Decompresses a batch, and visits its items. */
  public static void open(TransferBatch batch, FrameCodec codec, ItemVisitor visitor)
      throws IOException {
    byte[] plain = unpack(batch, codec);
    int at = 0;
    for (Group.Item item : batch.group().items()) {
      visitor.visit(item.name(), plain, at, item.length());
      at += item.length();
    }
  }

  /**
   * Visits the wanted chunks that match their names; false if any does not.
   *
   * @param fingerprints null to accept all chunks
   */
  public static boolean openVerified(
      TransferBatch batch,
      FrameCodec codec,
      @Nullable Fingerprints fingerprints,
      Predicate<Fingerprint> isWanted,
      ItemVisitor visitor)
      throws IOException {
    byte[] plain = unpack(batch, codec);
    Sha256Batch hashes = new Sha256Batch(plain);
    List<ChunkVerifier.Chunk> chunks = new ArrayList<>();
    int at = 0;
    for (Group.Item item : batch.group().items()) {
      if (isWanted.test(item.name())) {
        chunks.add(new ChunkVerifier.Chunk(item.name(), at, item.length()));
        hashes.add(at, item.length());
      }
      at += item.length();
    }
    List<Fingerprint> found =
        fingerprints == null ? null : fingerprints.ofDigests(hashes.digests());
    boolean isIntact = true;
    for (int i = 0; i < chunks.size(); i++) {
      ChunkVerifier.Chunk chunk = chunks.get(i);
      if (found == null || found.get(i).equals(chunk.fingerprint())) {
        visitor.visit(chunk.fingerprint(), plain, chunk.offset(), chunk.length());
      } else {
        isIntact = false;
      }
    }
    return isIntact;
  }

  private static byte[] unpack(TransferBatch batch, FrameCodec codec) throws IOException {
    return batch.unpack(
        _ -> {
          throw Group.malformed();
        },
        codec);
  }
}
