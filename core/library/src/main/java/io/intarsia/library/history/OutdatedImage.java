package io.intarsia.library.history;

/**
 * An image that builds on an old version of another one.
 *
 * @param version the one that the bare name means
 * @param base {@code NAME@V} that it was made from
 * @param newest the same of the version that the base's bare name means
 */
public record OutdatedImage(String image, int version, String base, String newest) {}
