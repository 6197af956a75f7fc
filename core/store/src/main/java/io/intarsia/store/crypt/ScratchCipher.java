package io.intarsia.store.crypt;

import io.intarsia.bytes.BigEndian;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * AES-256-CTR for a random-access temporary file. The key exists only in memory. Thread-safe.
 *
 * <p>Each position may be written only once, since reusing the key stream would leak the plaintext.
 * The data is not authenticated.
 */
public final class ScratchCipher {
  public static final int BLOCK = 16;

  private final SecretKeySpec key = Primitives.aesKey(RandomKeys.bytes(Primitives.KEY_LENGTH));

  /** Encrypts or decrypts in place; the file offset must be a multiple of {@link #BLOCK}. */
  public void apply(long offset, byte[] bytes, int at, int length) {
    if (offset % BLOCK != 0) {
      throw new IllegalArgumentException(offset + " is inside a block");
    }
    byte[] counter = new byte[BLOCK];
    BigEndian.put64(counter, BLOCK - Long.BYTES, offset / BLOCK);
    try {
      Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
      cipher.init(Cipher.ENCRYPT_MODE, key, new IvParameterSpec(counter));
      cipher.doFinal(bytes, at, length, bytes, at);
    } catch (GeneralSecurityException e) {
      throw Primitives.missing(e);
    }
  }
}
