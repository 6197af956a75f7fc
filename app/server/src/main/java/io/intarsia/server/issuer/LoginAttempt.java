package io.intarsia.server.issuer;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/**
 * A browser that is at the issuer now.
 *
 * @param state random; comes back with the browser
 * @param nonce random; stands in the issuer's token
 * @param verifier random; proves that this server began the login (PKCE, RFC 7636)
 * @param back where the issuer sends the browser: the same address counts for its code
 * @param to where the user goes then
 */
public record LoginAttempt(String state, String nonce, String verifier, String back, String to) {

  String challenge() {
    try {
      byte[] ascii = verifier.getBytes(StandardCharsets.US_ASCII);
      return Base64.getUrlEncoder()
          .withoutPadding()
          .encodeToString(MessageDigest.getInstance("SHA-256").digest(ascii));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
