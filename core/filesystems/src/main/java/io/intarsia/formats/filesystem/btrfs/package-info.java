/**
 * Reader of btrfs on one device.
 *
 * <p>Specification: <a
 * href="https://btrfs.readthedocs.io/en/latest/dev/On-disk-format.html">On-disk Format</a> and
 * {@code include/uapi/linux/btrfs_tree.h} of Linux.
 *
 * <p>The reader shows the same tree as a mount of the top level ({@code subvolid=5}), with
 * subvolumes and snapshots as directories. As in Linux, subvolumes that exist only in a snapshot's
 * source appear in the snapshot as empty directories.
 *
 * <table>
 * <caption>Supported</caption>
 * <tr><td>superblocks</td><td>the primary, or the newest valid mirror</td></tr>
 * <tr><td>chunks</td><td>SINGLE, DUP, and RAID0 with one stripe; a damaged tree block is read from
 *   its second copy</td></tr>
 * <tr><td>trees</td><td>nodes and sectors of 4 to 64 KiB, mixed block groups, block-group tree;
 *   every block is verified (checksum, UUID, address, generation, level, key order and
 *   range)</td></tr>
 * <tr><td>checksums</td><td>CRC-32C, XXH64, SHA-256</td></tr>
 * <tr><td>files</td><td>inline, regular and preallocated extents, explicit and implicit holes;
 *   zlib, LZO and zstd</td></tr>
 * <tr><td>extended attributes</td><td>all; POSIX ACLs are stored as {@code getfattr} shows
 *   them</td></tr>
 * <tr><td>free space</td><td>from the extent tree, if block groups, chunks, device extents and the
 *   superblock agree with it; it may hold old trees that the superblock's backup roots refer
 *   to</td></tr>
 * </table>
 *
 * <table>
 * <caption>Not supported</caption>
 * <tr><td>multiple devices, other profiles</td><td>rejected</td></tr>
 * <tr><td>zoned, extent-tree-v2, raid-stripe-tree, remap-tree, metadumps</td><td>rejected</td></tr>
 * <tr><td>log tree</td><td>not replayed, with a warning; no free space is reported</td></tr>
 * <tr><td>BLAKE2b</td><td>not verified, with a warning; no free space is reported</td></tr>
 * <tr><td>data checksums</td><td>not verified; DUP data is read from its first copy</td></tr>
 * <tr><td>encrypted extents</td><td>an error for the affected file</td></tr>
 * <tr><td>birth times, inode flags, quotas, verity</td><td>not shown</td></tr>
 * </table>
 *
 * <p>Memory per file system: 32 MiB for tree blocks, 10 MiB for up to 2^18 chunks, 12 MiB for up to
 * 2^16 subvolumes, and 2 MiB for decompressed extents.
 */
@NullMarked
package io.intarsia.formats.filesystem.btrfs;

import org.jspecify.annotations.NullMarked;
