package io.intarsia.library.checkin.guide;

import io.intarsia.store.chunk.Fingerprint;

/**
 * A chunk that is contiguous on another version's disk.
 *
 * @param disk its offset on the disk
 * @param length its length, at most the chunk size
 */
public record GuideChunk(long disk, int length, Fingerprint fingerprint) {}
