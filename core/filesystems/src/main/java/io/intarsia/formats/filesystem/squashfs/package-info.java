/**
 * Reader of squashfs.
 *
 * <p>Specification: <a href="https://docs.kernel.org/filesystems/squashfs.html">Squashfs 4.0
 * Filesystem</a>, and the structures of {@code fs/squashfs/squashfs_fs.h} of Linux.
 *
 * <table>
 * <caption>Supported</caption>
 * <tr><td>versions</td><td>4.0, little-endian</td></tr>
 * <tr><td>compression</td><td>gzip, lzma, lzo, xz, lz4 and zstd with any options, and uncompressed
 *   data; blocks of 4 KiB to 1 MiB</td></tr>
 * <tr><td>inodes</td><td>all fourteen types, basic and extended</td></tr>
 * <tr><td>files</td><td>blocks, sparse blocks, fragments; uncompressed blocks and fragments are
 *   plain extents</td></tr>
 * <tr><td>directories</td><td>read sequentially, without their index</td></tr>
 * <tr><td>extended attributes</td><td>inline and out of line</td></tr>
 * </table>
 *
 * <table>
 * <caption>Not supported</caption>
 * <tr><td>versions 1 to 3</td><td>rejected; big-endian images are not recognised</td></tr>
 * <tr><td>free space</td><td>the format has no allocation map</td></tr>
 * <tr><td>checksums</td><td>the format has none, apart from those inside xz streams</td></tr>
 * <tr><td>export table</td><td>not needed, since inodes are found by reference</td></tr>
 * </table>
 *
 * <p>An inode number is the inode's <em>reference</em>, as used in directory entries: the position
 * of its metadata block times 65536, plus its offset in that block. The number stored in the inode
 * is not used.
 *
 * <p>Memory: caches of 16 MiB each for metadata, data and fragment blocks, and the block lists of
 * four files, each up to 16 MiB. A block decompresses to at most 1 MiB, for which xz may use 16
 * MiB.
 */
@NullMarked
package io.intarsia.formats.filesystem.squashfs;

import org.jspecify.annotations.NullMarked;
