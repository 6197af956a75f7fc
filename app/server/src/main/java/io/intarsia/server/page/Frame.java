package io.intarsia.server.page;

import io.intarsia.library.rights.Principal;

/**
 * The data for the layout around every page.
 *
 * @param path the page's path without a reverse proxy's prefix
 * @param server the server's URL as the user reached it, such as {@code https://host}
 * @param search the search query, or ""
 */
public record Frame(
    String title,
    Principal user,
    String path,
    String server,
    String search,
    String version,
    boolean isCluster) {}
