package io.intarsia.server.api;

import io.intarsia.remote.protocol.MalformedMessageException;
import io.intarsia.server.http.PathPattern;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An address of the HTTP API, and what happens there.
 *
 * @param method of HTTP; {@code GET} answers {@code HEAD}, too
 * @param path below {@code /api}
 */
record Route(String method, PathPattern path, Endpoint endpoint) {

  /**
   * The document of a command.
   *
   * @param command its words: {@code {name}} stands for a part of the address, or a value of the
   *     query
   * @param options of the command that the query may give
   */
  static Route of(String method, String path, String command, String... options) {
    return new Route(
        method, PathPattern.of(path), new CommandEndpoint(CommandWords.of(command, options)));
  }

  static Route of(String method, String path, Endpoint endpoint) {
    return new Route(method, PathPattern.of(path), endpoint);
  }

  /**
   * What the parts of an address mean here.
   *
   * @param parts decoded
   * @return null if it is another address
   */
  @Nullable Map<String, String> match(String requested, List<String> parts)
      throws MalformedMessageException {
    return requested.equals(method) ? path.match(parts) : null;
  }
}
