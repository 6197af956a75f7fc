package io.intarsia.server.page;

import io.intarsia.server.http.PathPattern;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A route of the web UI.
 *
 * @param method the HTTP method; {@code POST} for anything that changes state
 * @param again shows the page of a form after its action has failed; null for a lone button
 */
public record Page(String method, PathPattern path, Action action, @Nullable Action again) {

  /** Handles a request, ending with one of the responses of {@link Visit}. */
  @FunctionalInterface
  public interface Action {
    void run(Visit visit) throws IOException;
  }

  public static Page get(String path, Action action) {
    return new Page("GET", PathPattern.of(path), action, null);
  }

  public static Page post(String path, Action action) {
    return new Page("POST", PathPattern.of(path), action, null);
  }

  public static Page post(String path, Action action, Action again) {
    return new Page("POST", PathPattern.of(path), action, again);
  }
}
