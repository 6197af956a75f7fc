package io.intarsia.bytes.security;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Creates the message digests that every JDK provides. */
public final class MessageDigests {
  private MessageDigests() {}

  public static MessageDigest sha256() {
    return of("SHA-256");
  }

  /** Creates a digest by its standard name, such as {@code MD5}. */
  public static MessageDigest of(String algorithm) {
    try {
      return MessageDigest.getInstance(algorithm);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
