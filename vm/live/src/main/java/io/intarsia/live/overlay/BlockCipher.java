package io.intarsia.live.overlay;

import io.intarsia.bytes.LittleEndian;
import java.security.GeneralSecurityException;
import java.util.concurrent.ConcurrentLinkedDeque;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/** AES-XTS-256 of IEEE 1619, which the JDK lacks, made from its AES. Thread-safe. */
final class BlockCipher {
  static final int KEY_BYTES = 64;

  private static final int UNIT = 16;

  /** The field's reduction polynomial, applied when a bit is shifted out. */
  private static final int CARRY = 0x87;

  private final SecretKeySpec dataKey;
  private final SecretKeySpec tweakKey;

  /** Creating an engine takes longer than encrypting a block. */
  private final ConcurrentLinkedDeque<Engine> idle = new ConcurrentLinkedDeque<>();

  BlockCipher(byte[] key) {
    this.dataKey = new SecretKeySpec(key, 0, KEY_BYTES / 2, "AES");
    this.tweakKey = new SecretKeySpec(key, KEY_BYTES / 2, KEY_BYTES / 2, "AES");
  }

  /** Encrypts consecutive blocks in place. */
  void encrypt(long firstBlock, int blockBytes, byte[] bytes) {
    apply(true, firstBlock, blockBytes, bytes);
  }

  /** Decrypts consecutive blocks in place. */
  void decrypt(long firstBlock, int blockBytes, byte[] bytes) {
    apply(false, firstBlock, blockBytes, bytes);
  }

  private void apply(boolean encrypts, long firstBlock, int blockBytes, byte[] bytes) {
    try {
      Engine pooled = idle.pollFirst();
      Engine engine = pooled == null ? new Engine(dataKey, tweakKey) : pooled;
      for (int at = 0; at < bytes.length; at += blockBytes) {
        engine.apply(encrypts, firstBlock + at / blockBytes, bytes, at, blockBytes);
      }
      idle.addFirst(engine);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES is not available", e);
    }
  }

  /** The ciphers and buffers of one thread, for blocks of up to {@link Layer#BLOCK} bytes. */
  private static final class Engine {
    private final Cipher encryptor;
    private final Cipher decryptor;
    private final Cipher tweaker;
    private final byte[] number = new byte[UNIT];
    private final byte[] tweaks = new byte[Layer.BLOCK];
    private final byte[] masked = new byte[Layer.BLOCK];

    Engine(SecretKeySpec dataKey, SecretKeySpec tweakKey) throws GeneralSecurityException {
      this.encryptor = aes(Cipher.ENCRYPT_MODE, dataKey);
      this.decryptor = aes(Cipher.DECRYPT_MODE, dataKey);
      this.tweaker = aes(Cipher.ENCRYPT_MODE, tweakKey);
    }

    private static Cipher aes(int mode, SecretKeySpec key) throws GeneralSecurityException {
      Cipher cipher = Cipher.getInstance("AES/ECB/NoPadding");
      cipher.init(mode, key);
      return cipher;
    }

    void apply(boolean encrypts, long block, byte[] bytes, int at, int length)
        throws GeneralSecurityException {
      computeTweaks(block, length);
      xorTweaks(bytes, at, masked, 0, length);
      (encrypts ? encryptor : decryptor).update(masked, 0, length, bytes, at);
      xorTweaks(bytes, at, bytes, at, length);
    }

    /** A block's first tweak is its encrypted number; each further one doubles the previous. */
    private void computeTweaks(long block, int length) throws GeneralSecurityException {
      LittleEndian.put64(number, 0, block);
      tweaker.update(number, 0, UNIT, tweaks, 0);
      long low = LittleEndian.i64(tweaks, 0);
      long high = LittleEndian.i64(tweaks, Long.BYTES);
      for (int i = UNIT; i < length; i += UNIT) {
        long carry = high >> 63 & CARRY;
        high = high << 1 | low >>> 63;
        low = low << 1 ^ carry;
        LittleEndian.put64(tweaks, i, low);
        LittleEndian.put64(tweaks, i + Long.BYTES, high);
      }
    }

    private void xorTweaks(byte[] source, int from, byte[] target, int to, int length) {
      for (int i = 0; i < length; i += Long.BYTES) {
        LittleEndian.put64(
            target, to + i, LittleEndian.i64(source, from + i) ^ LittleEndian.i64(tweaks, i));
      }
    }
  }
}
