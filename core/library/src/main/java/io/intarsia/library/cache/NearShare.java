package io.intarsia.library.cache;

/**
 * How much of a version the filled contents of a cache have.
 *
 * @param version {@code NAME@V}
 * @param dataBytes of its disks that are not zeros
 * @param nearBytes of these that are in the cache
 */
public record NearShare(String version, long dataBytes, long nearBytes) {}
