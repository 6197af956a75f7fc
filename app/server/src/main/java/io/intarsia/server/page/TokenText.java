package io.intarsia.server.page;

import io.intarsia.remote.account.AccessToken;
import io.intarsia.remote.account.TokenRights;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** What pages say of tokens. */
public final class TokenText {
  private TokenText() {}

  /** What a token is good for. */
  public static String allows(TokenRights rights) {
    return switch (rights) {
      case FEED -> "read the outdated images feed only";
      case READ -> "read images";
      case WRITE -> "read images and add versions";
      case ALL -> "all of your permissions";
    };
  }

  /** The same with the images that it is for. */
  public static String allows(AccessToken token) {
    String images = String.join(", ", token.images().stream().sorted().toList());
    return allows(token.rights()) + (images.isEmpty() ? "" : ": " + images);
  }

  /** The day of a moment in UTC. */
  public static String day(@Nullable Instant moment, String none) {
    return moment == null ? none : moment.toString().substring(0, "2026-12-01".length());
  }
}
