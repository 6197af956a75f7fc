package io.intarsia.library.transfer;

import io.intarsia.bytes.IoConsumer;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.CipherInputStream;
import javax.crypto.CipherOutputStream;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The groups that a version needs, spooled to a temporary file of about 0.1 % of its size, so that
 * the sender finishes the list before the first group is transferred. The names would reveal which
 * known files the version contains, so they are encrypted with a key private to this process.
 */
public final class SpooledStream implements AutoCloseable {
  private static final int BUFFER_BYTES = 1 << 16;

  private final Path file;
  private final SecretKeySpec key;

  private SpooledStream(Path file, SecretKeySpec key) {
    this.file = file;
    this.key = key;
  }

  /** Does not truncate the new file, because ext4 would then write it to disk when it is closed. */
  public static SpooledStream of(IoConsumer<OutputStream> source) throws IOException {
    byte[] random = new byte[32];
    new SecureRandom().nextBytes(random);
    SpooledStream groups =
        new SpooledStream(
            Files.createTempFile("intarsia-", ".names"), new SecretKeySpec(random, "AES"));
    try (OutputStream out =
        new BufferedOutputStream(
            new CipherOutputStream(
                Files.newOutputStream(groups.file, StandardOpenOption.WRITE),
                groups.cipher(Cipher.ENCRYPT_MODE)),
            BUFFER_BYTES)) {
      source.accept(out);
    } catch (IOException | RuntimeException e) {
      groups.close();
      throw e;
    }
    return groups;
  }

  public DataInputStream read() throws IOException {
    return new DataInputStream(
        new BufferedInputStream(
            new CipherInputStream(Files.newInputStream(file), cipher(Cipher.DECRYPT_MODE)),
            BUFFER_BYTES));
  }

  private Cipher cipher(int mode) {
    try {
      Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
      cipher.init(mode, key, new IvParameterSpec(new byte[16]));
      return cipher;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES is not available", e);
    }
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(file);
  }
}
