package io.intarsia.pictures;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.IvParameterSpec;

/** A keyed, random-access stream of 64-bit words, from AES in counter mode. */
final class SecretNumbers {
  private static final VarHandle WORD =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final int CHUNK_BYTES = 32 << 10;
  private static final int CHUNK_WORDS = CHUNK_BYTES / Long.BYTES;
  private static final int BLOCK_BYTES = 16;
  private static final byte[] ZEROS = new byte[CHUNK_BYTES];

  private final Cipher cipher;
  private final SecretKey key;
  private final byte[] chunk = new byte[CHUNK_BYTES];
  private int chunkNumber = -1;

  SecretNumbers(SecretKey key) {
    this.key = key;
    try {
      cipher = Cipher.getInstance("AES/CTR/NoPadding");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The word at a position. */
  long at(int position) {
    if (position / CHUNK_WORDS != chunkNumber) {
      load(position / CHUNK_WORDS);
    }
    return (long) WORD.get(chunk, position % CHUNK_WORDS * Long.BYTES);
  }

  private void load(int number) {
    byte[] counter = new byte[BLOCK_BYTES];
    int block = number * (CHUNK_BYTES / BLOCK_BYTES);
    for (int i = 0; i < Integer.BYTES; i++) {
      counter[BLOCK_BYTES - 1 - i] = (byte) (block >>> (8 * i));
    }
    try {
      cipher.init(Cipher.ENCRYPT_MODE, key, new IvParameterSpec(counter));
      cipher.doFinal(ZEROS, 0, CHUNK_BYTES, chunk, 0);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
    chunkNumber = number;
  }
}
