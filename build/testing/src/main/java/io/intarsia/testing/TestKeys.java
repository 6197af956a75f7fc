package io.intarsia.testing;

import java.nio.charset.StandardCharsets;

/** Keys for encrypted stores. */
public final class TestKeys {
  private TestKeys() {}

  /** The content of a key file. Unlike a passphrase or a binary key, it needs no Argon2id. */
  public static byte[] hexadecimal(long number) {
    return "%016x".formatted(number).repeat(4).getBytes(StandardCharsets.US_ASCII);
  }
}
