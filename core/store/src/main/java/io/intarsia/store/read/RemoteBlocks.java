package io.intarsia.store.read;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.store.FrameId;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.error.DamagedException;
import java.io.EOFException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Reads small frames of remote packs in aligned blocks, so that neighbors share a request. The
 * fixed grid makes all hosts ask for the same ranges, which caches and peers rely on. Thread-safe.
 */
public final class RemoteBlocks {
  /** About the stored size of an ordinary frame. */
  private static final int BLOCK_BYTES = 512 << 10;

  private static final int MAX_BLOCKS = 32;

  private final RecentlyUsed<Key, Block> blocks = new RecentlyUsed<>(MAX_BLOCKS);

  /** A pack that is opened again after a bad read is another blob, and is fetched again. */
  private record Key(Blob blob, long start) {}

  private static final class Block {
    private byte @Nullable [] bytes;

    synchronized byte[] bytes(Key key) throws IOException {
      if (bytes == null) {
        byte[] read = new byte[(int) Math.min(BLOCK_BYTES, key.blob.size() - key.start)];
        key.blob.read(key.start, read, 0, read.length);
        bytes = read;
      }
      return bytes;
    }
  }

  /** Whether a frame is read in blocks. Chunks above 128 KiB are worth a request each. */
  public static boolean covers(FrameId frame) {
    return frame.plainLength() == 64 << 10 || frame.plainLength() == 128 << 10;
  }

  /** The number of the block in which a frame begins. */
  public static long first(FrameId frame) {
    return frame.offset() / BLOCK_BYTES;
  }

  /** The number of the block in which a frame ends. */
  public static long last(FrameId frame) {
    return (frame.offset() + frame.storedLength() - 1) / BLOCK_BYTES;
  }

  /** The most bytes that a read of any frame fetches. */
  public static int fetchedBytes(FrameId frame) {
    int count = (int) (last(frame) - first(frame) + 1);
    return covers(frame) ? count * BLOCK_BYTES : frame.storedLength();
  }

  /** Reads the first {@code length} stored bytes of a frame. */
  void read(Blob blob, FrameId frame, byte[] into, int length) throws IOException {
    if (blob.isRemote()
        && !blob.canPrefetch()
        && covers(frame)
        && frame.offset() + length <= blob.size()) {
      try {
        copy(blob, frame.offset(), into, length);
        return;
      } catch (DamagedException | EOFException e) {
        // the damage may be in a neighbor
      }
    }
    blob.read(frame.offset(), into, 0, length);
  }

  private void copy(Blob blob, long position, byte[] into, int length) throws IOException {
    for (int done = 0; done < length; ) {
      int skip = (int) ((position + done) % BLOCK_BYTES);
      Key key = new Key(blob, position + done - skip);
      int count = Math.min(length - done, BLOCK_BYTES - skip);
      System.arraycopy(block(key).bytes(key), skip, into, done, count);
      done += count;
    }
  }

  private synchronized Block block(Key key) {
    return blocks.get(key, Block::new);
  }
}
