package io.intarsia.store;

/**
 * The sizes of a store. A chunk in two packs counts twice until gc merges them; condemned packs
 * count only in {@code storedBytes} and {@code indexBytes}.
 *
 * @param chunkBytes the uncompressed size of the chunks
 * @param objectBytes the uncompressed size of the objects
 * @param storedBytes the size on disk of all files of the store
 * @param indexBytes the size on disk of the index
 */
public record StoreStats(
    long chunks,
    long chunkBytes,
    long objects,
    long objectBytes,
    long packs,
    long storedBytes,
    long indexBytes) {}
