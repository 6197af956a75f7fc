package io.intarsia.server.glance;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes size, MD5 and SHA-512 of what is read through it. */
final class DigestedStream extends FilterInputStream {
  private final MessageDigest md5;
  private final MessageDigest sha512;
  private long size;

  DigestedStream(InputStream in) {
    super(in);
    try {
      md5 = MessageDigest.getInstance("MD5");
      sha512 = MessageDigest.getInstance("SHA-512");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // every JDK has them
    }
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    int read = super.read(bytes, offset, length);
    if (read > 0) {
      md5.update(bytes, offset, read);
      sha512.update(bytes, offset, read);
      size += read;
    }
    return read;
  }

  @Override
  public long skip(long bytes) {
    return 0;
  }

  @Override
  public boolean markSupported() {
    return false;
  }

  long size() {
    return size;
  }

  /** The MD5 of everything read. Call it only once. */
  String md5() {
    return HexFormat.of().formatHex(md5.digest());
  }

  /** The SHA-512 of everything read. Call it only once. */
  String sha512() {
    return HexFormat.of().formatHex(sha512.digest());
  }
}
