package io.intarsia.store.gc;

/**
 * The result of an optimization, or the forecast of a dry run.
 *
 * @param gc the result of its garbage collection
 * @param neededBytes uncompressed bytes of the chunks and objects that the versions need
 * @param readBytes uncompressed bytes of the frames that held them, all of which had to be read
 * @param readBytesAfter the value of {@code readBytes} afterwards
 */
public record StoreOptimizeResult(
    StoreGcResult gc, long neededBytes, long readBytes, long readBytesAfter) {}
