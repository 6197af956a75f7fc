package io.intarsia.library.history;

/**
 * The new owner of an image.
 *
 * @param allowUnknown whether to accept a user who does not exist yet
 */
public record OwnerRequest(String name, String owner, boolean allowUnknown) {}
