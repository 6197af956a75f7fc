package io.intarsia.server.oidc;

import io.intarsia.bytes.security.MessageDigests;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * A login in progress at the provider.
 *
 * @param state random; returned by the browser
 * @param nonce random; included in the provider's token
 * @param verifier random; proves that this server started the login (PKCE, RFC 7636)
 * @param redirectUri the redirect URI, which must be the same when the code is exchanged
 * @param to the page to show afterwards
 */
public record LoginAttempt(
    String state, String nonce, String verifier, String redirectUri, String to) {

  String challenge() {
    byte[] ascii = verifier.getBytes(StandardCharsets.US_ASCII);
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(MessageDigests.sha256().digest(ascii));
  }
}
