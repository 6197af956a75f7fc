/**
 * Reader of ReiserFS, formats 3.5 and 3.6.
 *
 * <p>Specification: Florian Buchholz, "The structure of the Reiser file system". Linux up to 6.12
 * is the reference for what a mount shows; {@code debugreiserfs -d} prints the structures.
 *
 * <table>
 * <caption>Supported</caption>
 * <tr><td>geometry</td><td>blocks of 512 bytes to 8 KiB, with the superblock at 64 KiB or 8
 *   KiB</td></tr>
 * <tr><td>items</td><td>keys and stat data of both formats, even when mixed after a
 *   conversion</td></tr>
 * <tr><td>files</td><td>blocks, holes, and tails packed in leaves</td></tr>
 * <tr><td>directories</td><td>any size and any hash, since they are only listed, never
 *   searched</td></tr>
 * <tr><td>extended attributes</td><td>those in {@code /.reiserfs_priv}, which is hidden as in
 *   Linux; POSIX ACLs use ext4's on-disk encoding</td></tr>
 * <tr><td>journal</td><td>complete transactions are replayed in memory, including file
 *   data</td></tr>
 * <tr><td>save links</td><td>need no processing: an unlinked file has no name, and a partly
 *   truncated file already has its new size</td></tr>
 * <tr><td>free space</td><td>from the bitmaps, which must agree with the superblock's count and
 *   with the blocks used by bitmaps, journal, tree and files</td></tr>
 * </table>
 *
 * <table>
 * <caption>Not supported</caption>
 * <tr><td>external, damaged or very large journals</td><td>not replayed, with a warning</td></tr>
 * <tr><td>free space</td><td>not reported after an unclean shutdown, or if the journal cannot be
 *   read</td></tr>
 * <tr><td>attribute checksums</td><td>not verified, since they depend on the architecture that
 *   wrote them</td></tr>
 * <tr><td>Reiser4</td><td>a different format, which is stored as blocks</td></tr>
 * </table>
 *
 * <p>Memory per file system: 16 MiB of cached nodes, up to 6 MiB for the journal, and 16 bytes per
 * inode with attributes. Also up to 96 MiB for the extents of an open file, 16 MiB for the
 * attributes of one inode, and 16 MiB of bitmaps during a free space scan.
 */
@NullMarked
package io.intarsia.formats.filesystem.reiserfs;

import org.jspecify.annotations.NullMarked;
