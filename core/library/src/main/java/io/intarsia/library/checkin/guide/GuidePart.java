package io.intarsia.library.checkin.guide;

import io.intarsia.store.chunk.Fingerprint;
import org.jspecify.annotations.Nullable;

/**
 * A part of a cell.
 *
 * @param chunk the chunk that contains the bytes; null for zeros
 * @param from the offset in that chunk
 */
public record GuidePart(@Nullable Fingerprint chunk, long from, long length) {}
