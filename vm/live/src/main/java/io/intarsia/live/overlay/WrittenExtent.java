package io.intarsia.live.overlay;

import org.jspecify.annotations.Nullable;

/**
 * A range that the layers of an overlay have, as it was at one moment.
 *
 * @param data null for zeros
 * @param layer a commit of the layers up to this one has these bytes or later ones, and a commit of
 *     fewer layers has no later ones
 * @param epoch of the data key for new writes
 */
public record WrittenExtent(
    long offset, long length, byte @Nullable [] data, int layer, int epoch) {}
