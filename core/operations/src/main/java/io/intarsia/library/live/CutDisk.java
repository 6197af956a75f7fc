package io.intarsia.library.live;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.checkin.ChangedRanges;

/**
 * A live image's disk as it was at one moment.
 *
 * @param changes the ranges that may differ from the base of {@code live}
 * @param nextLayer the first overlay layer that has later writes
 */
public record CutDisk(LiveRecord live, ByteSource disk, ChangedRanges changes, int nextLayer) {}
