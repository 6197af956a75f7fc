package io.intarsia.library.live;

import io.intarsia.bytes.Internal;

/**
 * A live image that is to change its host.
 *
 * @param bytes its size, if an older release may have resized it without a record; otherwise 0
 */
@Internal
public record MovedDisk(LiveRecord live, long bytes) {}
