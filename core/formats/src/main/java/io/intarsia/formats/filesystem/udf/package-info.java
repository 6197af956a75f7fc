/**
 * Reader of UDF, in which installation media of Windows, DVDs and large optical disks keep their
 * files.
 *
 * <p>Specifications: <a
 * href="https://ecma-international.org/publications-and-standards/standards/ecma-167/">ECMA-167</a>
 * and OSTA's Universal Disk Format 1.02 to 2.60.
 *
 * <table>
 * <caption>What is read</caption>
 * <tr><td>blocks</td><td>512, 1024, 2048 or 4096 bytes</td></tr>
 * <tr><td>partitions</td><td>plain ones, and metadata partitions (2.50)</td></tr>
 * <tr><td>files</td><td>of any number of pieces, sparse, or inside their file entry</td></tr>
 * <tr><td>attributes</td><td>owner, permissions, times, hard links, symbolic links; an owner that
 *   is not given is 0</td></tr>
 * <tr><td>uuid</td><td>made of the identifier of the volume set, as {@code blkid} does</td></tr>
 * </table>
 *
 * <p>A disk may hold the same files as ISO 9660 and as UDF. It is read as UDF, except where the ISO
 * 9660 tree has Rock Ridge's owners, permissions and links.
 *
 * <p>An inode's number is its partition (upper 32 bits) and the block of its file entry.
 *
 * <p>Memory: 8 MiB for what was read last, 24 MiB for the blocks of directories, 24 bytes for each
 * piece of an opened file.
 *
 * <table>
 * <caption>What is not supported</caption>
 * <tr><td>virtual and sparable partitions (packet writing to CD-R and CD-RW)</td><td>refused</td></tr>
 * <tr><td>indirect entries (write-once media)</td><td>refused file by file</td></tr>
 * <tr><td>named streams, extended attributes, numbers of devices</td><td>ignored</td></tr>
 * <tr><td>free space</td><td>not read</td></tr>
 * </table>
 */
@NullMarked
package io.intarsia.formats.filesystem.udf;

import org.jspecify.annotations.NullMarked;
