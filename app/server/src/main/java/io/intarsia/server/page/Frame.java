package io.intarsia.server.page;

import io.intarsia.library.rights.Principal;

/**
 * What all pages have around their content.
 *
 * @param title of the page
 * @param user who sees it
 * @param path of the page, as the server itself calls it
 * @param server address of the server as the user reached it, such as {@code https://host}
 * @param search what the user looked for, or ""
 */
public record Frame(String title, Principal user, String path, String server, String search) {}
