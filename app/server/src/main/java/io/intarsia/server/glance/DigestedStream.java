package io.intarsia.server.glance;

import io.intarsia.bytes.BulkInputStream;
import io.intarsia.bytes.security.MessageDigests;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Computes size, MD5 and SHA-512 of what is read through it. */
final class DigestedStream extends BulkInputStream {
  private final InputStream in;
  private final MessageDigest md5 = MessageDigests.of("MD5");
  private final MessageDigest sha512 = MessageDigests.of("SHA-512");
  private long size;

  DigestedStream(InputStream in) {
    this.in = in;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    int read = in.read(bytes, offset, length);
    if (read > 0) {
      md5.update(bytes, offset, read);
      sha512.update(bytes, offset, read);
      size += read;
    }
    return read;
  }

  @Override
  public void close() throws IOException {
    in.close();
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
