package io.intarsia.formats.filesystem.ext4;

import io.intarsia.bytes.security.MessageDigests;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;

/**
 * The name shown for an encrypted entry: its ciphertext in base64url. A long one is truncated and
 * ends in the SHA-256 of the rest, so that it is a valid file name everywhere.
 */
final class EncryptedName {
  /** With the digest appended, this encodes to 242 characters; a name may have 255. */
  private static final int MAX_PLAIN = 149;

  private static final int DIGEST_BYTES = 32;

  private EncryptedName() {}

  static byte[] of(byte[] ciphertext) {
    byte[] bytes = ciphertext;
    if (ciphertext.length > MAX_PLAIN + DIGEST_BYTES) {
      byte[] digest = sha256(ciphertext);
      bytes = Arrays.copyOf(ciphertext, MAX_PLAIN + digest.length);
      System.arraycopy(digest, 0, bytes, MAX_PLAIN, digest.length);
    }
    return Base64.getUrlEncoder().withoutPadding().encode(bytes);
  }

  private static byte[] sha256(byte[] ciphertext) {
    MessageDigest digest = MessageDigests.sha256();
    digest.update(ciphertext, MAX_PLAIN, ciphertext.length - MAX_PLAIN);
    return digest.digest();
  }
}
