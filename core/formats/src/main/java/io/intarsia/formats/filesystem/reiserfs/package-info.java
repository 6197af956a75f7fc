/**
 * Reader of ReiserFS, formats 3.5 and 3.6.
 *
 * <p>Specification: Florian Buchholz, "The structure of the Reiser file system". Linux up to 6.12
 * is the reference for what a mount shows; {@code debugreiserfs -d} prints the structures.
 *
 * <table>
 * <caption>What is read</caption>
 * <tr><td>geometry</td><td>blocks of 512 bytes to 8 KiB, the superblock at 64 KiB or 8 KiB</td></tr>
 * <tr><td>items</td><td>keys and stat data of both formats, also mixed after a conversion</td></tr>
 * <tr><td>files</td><td>blocks, holes, and tails in leaves of the tree</td></tr>
 * <tr><td>directories</td><td>of any size, with any hash: they are only listed, never searched</td></tr>
 * <tr><td>attributes</td><td>those that Linux keeps in {@code /.reiserfs_priv}, which is hidden as in
 *   Linux; POSIX ACLs have the form that ext4 has on disk</td></tr>
 * <tr><td>the journal</td><td>complete transactions are replayed in memory, with data of files</td></tr>
 * <tr><td>save links</td><td>need no work: an unlinked file has no name, and a file that was being
 *   truncated has its new size already</td></tr>
 * <tr><td>free space</td><td>the bitmaps, which must agree with the superblock's count and with where
 *   bitmaps, journal, tree and files are</td></tr>
 * </table>
 *
 * <table>
 * <caption>What is not supported</caption>
 * <tr><td>journals on other devices, damaged or very large ones</td><td>the file system is read as it
 *   stands, with a note</td></tr>
 * <tr><td>free space</td><td>refused where the file system was not unmounted, or its journal is not
 *   read</td></tr>
 * <tr><td>checksums of attributes</td><td>not compared: they depend on the processor that wrote them</td></tr>
 * <tr><td>Reiser4</td><td>another format, which is stored as blocks</td></tr>
 * </table>
 *
 * <p>Memory: 16 MiB of cached nodes per file system, up to 6 MiB for its journal, and 16 bytes for
 * each inode with attributes; up to 96 MiB for the map of one open file, 16 MiB for the attributes
 * of one inode, 16 MiB of bitmaps while free space is looked for.
 */
@NullMarked
package io.intarsia.formats.filesystem.reiserfs;

import org.jspecify.annotations.NullMarked;
