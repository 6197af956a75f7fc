package io.intarsia.library.live;

/**
 * A live image that is to change its host.
 *
 * @param bytes its size, if an older release may have resized it without a record; otherwise 0
 */
public record MovedDisk(LiveRecord live, long bytes) {}
