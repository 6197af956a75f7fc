package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import org.jspecify.annotations.Nullable;

/**
 * A disk of which it is known where it may differ from a stored one.
 *
 * @param disk what the guest sees; stays open, and must not change while it is checked in
 * @param base id of the version that has the stored disk: the hexadecimal fingerprint of its image
 *     manifest, as {@link CheckInResult#id}; null for a disk that stands on none
 * @param baseDisk number of the disk in that version, from 0
 * @param changes where the disk may differ from it; all behind its end may
 */
public record ChangedDisk(
    ByteSource disk, @Nullable String base, int baseDisk, ChangedRanges changes) {}
