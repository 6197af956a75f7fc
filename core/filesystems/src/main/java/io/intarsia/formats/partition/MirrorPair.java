package io.intarsia.formats.partition;

/**
 * Two maps of equal size that should hold the same bytes, but are not known to.
 *
 * @param original the one from which files are read
 */
public record MirrorPair(VolumeMap original, VolumeMap copy) {}
