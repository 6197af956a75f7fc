package io.intarsia.remote.account;

import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What is known of a token; not its secret.
 *
 * @param id names it in lists and commands
 * @param user whose it is
 * @param purpose what the user said it is for; may be empty
 * @param images names of those that it is for; empty for all
 * @param expires null for never
 * @param used when it was last used, to the hour; null for never
 */
public record AccessToken(
    String id,
    String user,
    String purpose,
    TokenRights rights,
    Set<String> images,
    Instant created,
    @Nullable Instant expires,
    @Nullable Instant used) {

  /** The same, used now. */
  public AccessToken usedAt(Instant now) {
    return new AccessToken(id, user, purpose, rights, images, created, expires, now);
  }
}
