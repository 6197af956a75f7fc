package io.intarsia.library.checkin.chunk;

import java.util.List;

/** The pieces of each run of a batch, and the buffer with their data, which the holder owns. */
public record ChunkedBatch(Batch batch, List<List<Piece>> pieces, byte[] buffer) {}
