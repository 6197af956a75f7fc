package io.intarsia.server.user;

import io.intarsia.library.rights.Principal;
import java.io.IOException;
import java.util.List;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/** Says on whose behalf a server works. Implementations are thread-safe. */
@FunctionalInterface
public interface Users {
  /**
   * Who sent a request.
   *
   * @return null if nothing in the request says so that these users know of
   * @throws IOException if the request says who sent it, and that is wrong
   */
  @Nullable Principal of(Request request) throws IOException;

  /** Whoever the first of several says. */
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
