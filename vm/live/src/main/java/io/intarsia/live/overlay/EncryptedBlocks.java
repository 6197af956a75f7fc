package io.intarsia.live.overlay;

import static io.intarsia.live.overlay.Layer.BLOCK;

import io.intarsia.bytes.Zeros;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

/** Encrypts the blocks of the underlying files. Holes read as zeros. */
record EncryptedBlocks(BlockBytes files, BlockCipher cipher) implements BlockBytes {
  /** Bounds the memory for a request. */
  private static final int MAX_BYTES = 32 * BLOCK;

  @Override
  public void read(long offset, ByteBuffer target) throws IOException {
    int length = target.remaining();
    for (int done = 0; done < length; ) {
      long at = offset + done;
      int skipped = (int) (at % BLOCK);
      int count = Math.min(length - done, MAX_BYTES - skipped);
      byte[] bytes = new byte[Math.ceilDiv(skipped + count, BLOCK) * BLOCK];
      files.read(at - skipped, ByteBuffer.wrap(bytes));
      decrypt((at - skipped) / BLOCK, bytes);
      target.put(target.position() + done, bytes, skipped, count);
      done += count;
    }
  }

  private void decrypt(long firstBlock, byte[] bytes) {
    BitSet holes = new BitSet();
    for (int i = 0; i < bytes.length / BLOCK; i++) {
      holes.set(i, Zeros.isZero(bytes, i * BLOCK, BLOCK));
    }
    cipher.decrypt(firstBlock, BLOCK, bytes);
    holes.stream().forEach(i -> Arrays.fill(bytes, i * BLOCK, (i + 1) * BLOCK, (byte) 0));
  }

  @Override
  public void write(long offset, ByteBuffer source) throws IOException {
    int length = source.remaining();
    for (int done = 0; done < length; ) {
      int count = Math.min(length - done, MAX_BYTES);
      byte[] bytes = new byte[count];
      source.get(source.position() + done, bytes);
      cipher.encrypt((offset + done) / BLOCK, BLOCK, bytes);
      files.write(offset + done, ByteBuffer.wrap(bytes));
      done += count;
    }
  }
}
