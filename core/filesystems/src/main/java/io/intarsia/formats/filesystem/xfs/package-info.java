/**
 * Reader of XFS, versions 4 and 5.
 *
 * <p>Specification: <a
 * href="https://mirrors.edge.kernel.org/pub/linux/utils/fs/xfs/docs/xfs_filesystem_structure.pdf">XFS
 * Algorithms and Data Structures</a>; for what is newer, {@code fs/xfs/libxfs/xfs_format.h} of
 * Linux; {@link io.intarsia.formats.filesystem.xfs.log} for the log.
 *
 * <table>
 * <caption>Supported</caption>
 * <tr><td>geometry</td><td>blocks of 512 bytes to 64 KiB, directory blocks up to 64 KiB, sectors up
 *   to 32 KiB, inodes of 256 bytes to 2 KiB, 64-bit inode numbers, any number of allocation
 *   groups</td></tr>
 * <tr><td>inodes</td><td>versions 1 to 3, bigtime, nrext64, sparse chunks</td></tr>
 * <tr><td>files</td><td>extent lists and B+trees, holes, unwritten extents, reflinks, inline
 *   data</td></tr>
 * <tr><td>directories</td><td>short form, block, leaf and node (read without the index), with and
 *   without file types</td></tr>
 * <tr><td>symbolic links</td><td>inline and remote</td></tr>
 * <tr><td>extended attributes</td><td>short form, leaf and node, remote values; POSIX ACLs are
 *   converted to ext4's on-disk encoding</td></tr>
 * <tr><td>checksums</td><td>in version 5, verified with UUID, address and owner: superblock,
 *   inodes, extent B+trees, directories, links, attributes and their values; for free space also
 *   the allocation group headers and B+trees</td></tr>
 * <tr><td>metadata directory</td><td>not listed. Its quota and realtime files take their blocks from the allocation groups, so these are never free</td></tr>
 * <tr><td>log</td><td>replayed in memory after an unclean shutdown</td></tr>
 * <tr><td>free space</td><td>from both B+trees, which must agree with each other, with the headers'
 *   counts, and with the blocks used by headers, trees, free list, inodes and log</td></tr>
 * </table>
 *
 * <table>
 * <caption>Not supported</caption>
 * <tr><td>external, damaged or very large logs</td><td>not replayed, with a warning</td></tr>
 * <tr><td>free space</td><td>not reported after an unclean shutdown</td></tr>
 * <tr><td>realtime</td><td>an error for each file on a realtime device; zoned devices are rejected</td></tr>
 * <tr><td>versions 1 to 3, version 1 directories</td><td>rejected, as in Linux</td></tr>
 * <tr><td>secondary superblocks</td><td>not tried if the primary is damaged</td></tr>
 * <tr><td>project IDs, parent pointers, {@code trusted.SGI_ACL_*}</td><td>not listed</td></tr>
 * </table>
 *
 * <p>Memory per file system: 16 MiB of cached metadata, and up to 64 MiB of replayed pages. Also up
 * to 96 MiB for the extents of an open file, 32 MiB for one allocation group during a free space
 * scan, and 16 MiB for the attributes of one inode. A file with shared blocks may be up to 16 times
 * the size of the file system. A search for changes pins up to 16 MiB of inodes.
 */
@NullMarked
package io.intarsia.formats.filesystem.xfs;

import org.jspecify.annotations.NullMarked;
