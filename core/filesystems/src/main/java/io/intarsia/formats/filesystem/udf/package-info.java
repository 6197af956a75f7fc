/**
 * Reader of UDF, used by Windows installation media, DVDs and large optical discs.
 *
 * <p>Specifications: <a
 * href="https://ecma-international.org/publications-and-standards/standards/ecma-167/">ECMA-167</a>
 * and OSTA's Universal Disk Format 1.02 to 2.60.
 *
 * <table>
 * <caption>Supported</caption>
 * <tr><td>blocks</td><td>512, 1024, 2048 or 4096 bytes</td></tr>
 * <tr><td>partitions</td><td>physical and metadata partitions (2.50)</td></tr>
 * <tr><td>files</td><td>any number of extents, sparse, or embedded in the file entry</td></tr>
 * <tr><td>attributes</td><td>owner, permissions, times, hard links, symbolic links; an unspecified
 *   owner is 0</td></tr>
 * <tr><td>UUID</td><td>derived from the volume set identifier, as in {@code blkid}</td></tr>
 * </table>
 *
 * <table>
 * <caption>Not supported</caption>
 * <tr><td>virtual and sparable partitions (packet writing to CD-R and
 *   CD-RW)</td><td>rejected</td></tr>
 * <tr><td>indirect entries (write-once media)</td><td>an error for the affected file</td></tr>
 * <tr><td>named streams, extended attributes, device numbers</td><td>ignored</td></tr>
 * <tr><td>free space</td><td>not read</td></tr>
 * </table>
 *
 * <p>A bridge disc holds the same files as ISO 9660 and as UDF. It is read as UDF unless the ISO
 * 9660 tree has Rock Ridge owners, permissions and links.
 *
 * <p>An inode number has the partition in its upper 32 bits and the file entry's block in the
 * lower.
 *
 * <p>Memory: 8 MiB of cache, 24 MiB for directory blocks, and 24 bytes per extent of an open file.
 */
@NullMarked
package io.intarsia.formats.filesystem.udf;

import org.jspecify.annotations.NullMarked;
