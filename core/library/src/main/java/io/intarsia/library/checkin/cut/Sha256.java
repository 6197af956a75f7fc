package io.intarsia.library.checkin.cut;

import io.intarsia.store.chunk.Fingerprint;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** SHA-256 of a content, which is taken once after its first chunk and once at its end. */
public final class Sha256 {
  private Sha256() {}

  /** A digest of nothing so far. */
  public static MessageDigest begin() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  /** The SHA-256 of what the digest was given; it can be given more. */
  static Fingerprint soFar(MessageDigest digest) {
    try {
      return Fingerprint.ofSha256(((MessageDigest) digest.clone()).digest());
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("the JDK's SHA-256 can be cloned", e);
    }
  }
}
