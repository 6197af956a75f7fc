package io.intarsia.server.upload;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * AES-256 in counter mode, from any offset. The key is kept in the store and encrypted with it, so
 * an encrypted store has no plaintext uploads beside it. Each file offset is written only once.
 */
final class KeyStream {
  private static final int BLOCK_BYTES = 16;
  private static final int KEY_BYTES = 32;

  private final Cipher cipher;

  /**
   * @param offset the file offset of the first byte
   */
  KeyStream(byte[] key, long offset) {
    byte[] counter =
        ByteBuffer.allocate(BLOCK_BYTES).putLong(Long.BYTES, offset / BLOCK_BYTES).array();
    try {
      cipher = Cipher.getInstance("AES/CTR/NoPadding");
      cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"), new IvParameterSpec(counter));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
    byte[] before = new byte[(int) (offset % BLOCK_BYTES)];
    apply(before, 0, before.length);
  }

  static byte[] newKey() {
    byte[] key = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(key);
    return key;
  }

  /** Encrypts or decrypts the next bytes, in place. */
  void apply(byte[] bytes, int at, int length) {
    try {
      cipher.update(bytes, at, length, bytes, at);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
