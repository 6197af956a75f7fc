package io.intarsia.library.search;

/**
 * What a step of indexing has done.
 *
 * @param files distinct contents that were read
 * @param bytes that were read of them
 * @param filesLeft distinct contents that are to be read yet
 */
public record TextIndexed(long files, long bytes, long filesLeft) {}
