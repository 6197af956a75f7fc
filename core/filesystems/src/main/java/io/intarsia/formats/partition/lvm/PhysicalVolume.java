package io.intarsia.formats.partition.lvm;

import io.intarsia.bytes.ByteSource;

/** An LVM physical volume, starting at {@code address} in the address space of the volume maps. */
public record PhysicalVolume(ByteSource source, long address) {}
