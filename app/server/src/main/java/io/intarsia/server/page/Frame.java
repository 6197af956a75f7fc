package io.intarsia.server.page;

import io.intarsia.library.rights.Principal;
import io.intarsia.server.alert.Invocation;

/**
 * The data for the layout around every page.
 *
 * @param path the page's path without a reverse proxy's prefix
 * @param server the server's URL as the user reached it, such as {@code https://host}
 * @param invocation completes the commands that a page suggests
 * @param search the search query, or ""
 * @param form the submitted form, if the page shows it again; otherwise an empty one
 */
public record Frame(
    String title,
    Principal user,
    String path,
    String server,
    String search,
    String version,
    boolean isCluster,
    Invocation invocation,
    Form form) {
  /** The complete URL of a page, for use outside the browser. */
  public String absolute(PageUrl page) {
    return server + page.inside();
  }

  /** Whether the user reached the server by an address that works only on its own host. */
  public boolean isLoopback() {
    return server.matches(
        "(?i)https?://(127(\\.\\d+){3}|([\\w.-]+\\.)?localhost|\\[::1]|\\[(0:){7}1])([:/].*)?");
  }
}
