package io.intarsia.library.live;

import org.jspecify.annotations.Nullable;

/**
 * An overlay on this host whose live image was discarded elsewhere, or lost with the database.
 *
 * @param live its last state, under a name that no live image has
 * @param key null if its records are lost; its base is then unknown too
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record OrphanedOverlay(String directory, LiveRecord live, byte @Nullable [] key) {}
