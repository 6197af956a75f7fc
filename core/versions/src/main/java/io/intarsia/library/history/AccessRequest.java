package io.intarsia.library.history;

import io.intarsia.catalog.AccessGrant;
import java.util.List;

/**
 * Permissions to grant or revoke on an image.
 *
 * @param allowUnknown whether to accept users and groups that do not exist yet
 */
public record AccessRequest(String name, List<AccessGrant> grants, boolean allowUnknown) {}
