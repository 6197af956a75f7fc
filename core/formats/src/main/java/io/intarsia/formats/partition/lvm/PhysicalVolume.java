package io.intarsia.formats.partition.lvm;

import io.intarsia.bytes.ByteSource;

/** An LVM physical volume, starting at {@code place} in the address space of the volume maps. */
public record PhysicalVolume(ByteSource source, long place) {}
