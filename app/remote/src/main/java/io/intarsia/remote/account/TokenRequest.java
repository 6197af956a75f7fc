package io.intarsia.remote.account;

import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A token to make.
 *
 * @param user whose it becomes; null for the caller's
 * @param purpose for people; may be empty
 * @param images names of those that it is for; empty for all
 * @param expires null for never
 * @param lifeSeconds how long it is valid by the clock of the store's side, which counts more than
 *     {@code expires}; null if only that is known
 */
public record TokenRequest(
    @Nullable String user,
    String purpose,
    TokenRights rights,
    Set<String> images,
    @Nullable Instant expires,
    @Nullable Long lifeSeconds) {
  /** A token whose end is known. */
  public TokenRequest(
      @Nullable String user,
      String purpose,
      TokenRights rights,
      Set<String> images,
      @Nullable Instant expires) {
    this(user, purpose, rights, images, expires, null);
  }
}
