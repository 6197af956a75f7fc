package io.intarsia.remote.user;

import io.intarsia.bytes.security.MessageDigests;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;

/** Random secrets, of which only the SHA-256 is stored. */
public final class Secrets {
  private static final int RANDOM_BYTES = 24;
  private static final SecureRandom RANDOM = new SecureRandom();

  private Secrets() {}

  /** 192 random bits, in characters that never need quoting. */
  public static String next() {
    byte[] random = new byte[RANDOM_BYTES];
    RANDOM.nextBytes(random);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(random);
  }

  public static byte[] hash(String secret) {
    return MessageDigests.sha256().digest(secret.getBytes(StandardCharsets.UTF_8));
  }
}
