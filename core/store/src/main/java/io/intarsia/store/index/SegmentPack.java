package io.intarsia.store.index;

import io.intarsia.store.PackId;

/** A pack that a segment covers, with its kind (see {@code PackLayout}) and file size. */
public record SegmentPack(PackId id, byte kind, long length) {}
