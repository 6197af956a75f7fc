package io.intarsia.server.user;

import io.intarsia.library.rights.Principal;
import java.io.IOException;
import java.util.List;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/** Authenticates requests. Implementations are thread-safe. */
@FunctionalInterface
public interface Users {
  /**
   * Identifies the sender of a request.
   *
   * @return null if it has no credentials of a kind that this implementation handles
   * @throws IOException if its credentials are invalid
   */
  @Nullable Principal of(Request request) throws IOException;

  /** Tries several authenticators in order. */
  static Users firstOf(List<Users> all) {
    List<Users> users = List.copyOf(all);
    return request -> {
      for (Users each : users) {
        Principal user = each.of(request);
        if (user != null) {
          return user;
        }
      }
      return null;
    };
  }
}
