/**
 * Reader of Linux software RAID (md). The structures are those of the kernel's {@code
 * include/uapi/linux/raid/md_p.h}; {@code md(4)} describes them.
 *
 * <p>RAID 1 is supported, with metadata 0.90 (little-endian), 1.0, 1.1 and 1.2. An array is read
 * from a single member that is complete and current, so one such member is enough.
 *
 * <p>Members of other levels, and of arrays that are being reshaped, are reported and not read.
 */
@NullMarked
package io.intarsia.formats.partition.md;

import org.jspecify.annotations.NullMarked;
