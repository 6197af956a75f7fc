package io.intarsia.server.page;

import io.intarsia.server.http.PathPattern;
import java.io.IOException;

/**
 * An address of the web pages, and what happens there.
 *
 * @param method of HTTP; {@code POST} for all that changes something
 */
public record Page(String method, PathPattern path, Action action) {

  /** What happens at an address. It ends with one of the answers of {@link Visit}. */
  @FunctionalInterface
  public interface Action {
    void run(Visit visit) throws IOException;
  }

  public static Page get(String path, Action action) {
    return new Page("GET", PathPattern.of(path), action);
  }

  public static Page post(String path, Action action) {
    return new Page("POST", PathPattern.of(path), action);
  }
}
