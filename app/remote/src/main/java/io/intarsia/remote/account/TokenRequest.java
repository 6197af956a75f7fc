package io.intarsia.remote.account;

import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A request to create a token.
 *
 * @param user the token's owner; null for the caller
 * @param purpose a description; may be empty
 * @param images the images it is limited to; empty for all
 * @param expires null if it never expires
 * @param lifeSeconds its lifetime by the store's clock, which overrides {@code expires}; or null
 */
public record TokenRequest(
    @Nullable String user,
    String purpose,
    TokenRights rights,
    Set<String> images,
    @Nullable Instant expires,
    @Nullable Long lifeSeconds) {
  /** A request with an absolute expiry time. */
  public TokenRequest(
      @Nullable String user,
      String purpose,
      TokenRights rights,
      Set<String> images,
      @Nullable Instant expires) {
    this(user, purpose, rights, images, expires, null);
  }
}
