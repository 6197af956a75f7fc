package io.intarsia.library.checkin.cut;

import java.util.List;

/**
 * A batch that was read and chunked.
 *
 * @param pieces the pieces of each run, in the order of the runs
 * @param buffer the data of all chunks; owned by the holder of this object
 */
public record CutBatch(Batch batch, List<List<Piece>> pieces, byte[] buffer) {}
