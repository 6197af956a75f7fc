package io.intarsia.store.frame;

import io.intarsia.bytes.sha256.Sha256Batch;
import io.intarsia.bytes.work.ThreadBuffer;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Compares the chunks of decompressed frames with their fingerprints. A small frame cannot fill the
 * SHA-256 lanes, so it is copied and verified later, with others. For use by a single thread.
 */
public final class ChunkVerifier {
  /** Sixteen chunks of the default size. */
  public static final int BATCH_BYTES = 1 << 20;

  private final Fingerprints fingerprints;
  private final ThreadBuffer buffer;
  private final int batchBytes;
  private final List<Frame> pending = new ArrayList<>();
  private int pendingBytes;

  /** A range of a frame, and the fingerprint that it should have. */
  public record Chunk(Fingerprint fingerprint, int offset, int length) {}

  /** Receives the outcome for one frame. */
  @FunctionalInterface
  public interface Listener {
    /** The frame is at {@code offset} in {@code bytes} until this returns, and may be modified. */
    void verified(byte[] bytes, int offset, List<Fingerprint> mismatched) throws IOException;
  }

  private record Frame(int offset, List<Chunk> chunks, Listener listener) {}

  /** The buffer holds the pending frames. */
  public ChunkVerifier(Fingerprints fingerprints, ThreadBuffer buffer) {
    this(fingerprints, buffer, BATCH_BYTES);
  }

  ChunkVerifier(Fingerprints fingerprints, ThreadBuffer buffer, int batchBytes) {
    this.fingerprints = fingerprints;
    this.buffer = buffer;
    this.batchBytes = batchBytes;
  }

  /** Verifies a frame no later than the next {@link #flush}. The caller may reuse its array. */
  public void add(byte[] plain, int length, List<Chunk> chunks, Listener listener)
      throws IOException {
    if (length > batchBytes / 4) {
      verify(plain, List.of(new Frame(0, chunks, listener)));
      return;
    }
    if (pendingBytes + length > batchBytes) {
      flush();
    }
    System.arraycopy(plain, 0, buffer.atLeast(batchBytes), pendingBytes, length);
    pending.add(new Frame(pendingBytes, chunks, listener));
    pendingBytes += length;
  }

  /** Verifies the pending frames. */
  public void flush() throws IOException {
    if (!pending.isEmpty()) {
      verify(buffer.atLeast(batchBytes), pending);
      pending.clear();
      pendingBytes = 0;
    }
  }

  private void verify(byte[] bytes, List<Frame> frames) throws IOException {
    Sha256Batch batch = new Sha256Batch(bytes);
    for (Frame frame : frames) {
      for (Chunk chunk : frame.chunks) {
        batch.add(frame.offset + chunk.offset, chunk.length);
      }
    }
    Iterator<Fingerprint> found = fingerprints.ofDigests(batch.digests()).iterator();
    for (Frame frame : frames) {
      List<Fingerprint> mismatched = new ArrayList<>();
      for (Chunk chunk : frame.chunks) {
        if (!found.next().equals(chunk.fingerprint)) {
          mismatched.add(chunk.fingerprint);
        }
      }
      frame.listener.verified(bytes, frame.offset, mismatched);
    }
  }
}
