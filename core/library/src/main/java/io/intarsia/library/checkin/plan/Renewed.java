package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.RangeList;

/**
 * Where a stored disk's block map is written anew, although most of the disk is the same.
 *
 * @param ranges whole segments of the map; others hold as they are
 * @param left bytes of files that changed or are gone: as a whole, what these were would stay
 *     stored for the blocks that are left of them
 */
public record Renewed(RangeList ranges, RangeList left) {}
