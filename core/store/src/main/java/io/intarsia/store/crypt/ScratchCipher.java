package io.intarsia.store.crypt;

import io.intarsia.bytes.BigEndian;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * AES-256 in counter mode, for a temporary file that only its writer reads again, at any place. The
 * key is in the memory of this process and nowhere else. Thread-safe.
 *
 * <p>Each place of the file may be written once: two texts under the same part of the key stream
 * would give each other away. Changes are not noticed.
 */
public final class ScratchCipher {
  /** Bytes of a block of AES. */
  public static final int BLOCK = 16;

  private final SecretKeySpec key = Primitives.aesKey(RandomKeys.bytes(Primitives.KEY_LENGTH));

  /**
   * Encrypts or decrypts, in place.
   *
   * @param offset in the file, of the first byte: a multiple of {@link #BLOCK}
   */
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
