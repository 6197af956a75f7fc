/**
 * Reader of FAT12, FAT16 and FAT32 with long names.
 *
 * <p>Specification: <a
 * href="https://download.microsoft.com/download/1/6/1/161ba512-40e2-4cc9-843a-923143f3456c/fatgen103.doc">FAT:
 * General Overview of On-Disk Format</a>; where it is silent, what {@code fs/fat} of Linux does
 * with default options and a umask of 022.
 *
 * <table>
 * <caption>Supported</caption>
 * <tr><td>geometry</td><td>sectors of 512 to 4096 bytes, clusters of up to 128 sectors; FAT32 is
 *   identified by a zero 16-bit FAT size, the other types by their cluster count</td></tr>
 * <tr><td>FATs</td><td>the active one; the second is used for an invalid link, or if the first has
 *   a bad media entry</td></tr>
 * <tr><td>names</td><td>long names with a valid checksum, in UTF-8 (a lone surrogate takes three
 *   bytes); otherwise short names in code page 437, lower-cased according to the NT flags</td></tr>
 * <tr><td>attributes</td><td>owner 0 and mode 0755, or 0555 for read-only files; directories are
 *   always 0755</td></tr>
 * <tr><td>times</td><td>modification times to two seconds, interpreted as UTC; 0 for the
 *   root</td></tr>
 * <tr><td>label</td><td>from the root directory, or else the boot sector</td></tr>
 * <tr><td>free space</td><td>the free clusters, if all FATs are identical and the volume is clean
 *   and not truncated</td></tr>
 * </table>
 *
 * <table>
 * <caption>Not supported</caption>
 * <tr><td>boot sectors without a BIOS parameter block (DOS 1), backup boot sector</td><td>not
 *   recognised</td></tr>
 * <tr><td>directories larger than 2 MiB</td><td>an error after the first 2 MiB</td></tr>
 * <tr><td>cross-linked files</td><td>read until the volume has followed 256 links per cluster since
 *   it was opened</td></tr>
 * <tr><td>cross-linked directories</td><td>listed for the first directory; an error for the
 *   others</td></tr>
 * <tr><td>entries after the end marker</td><td>ignored, as the specification requires; Linux shows
 *   them</td></tr>
 * <tr><td>OS/2 attributes, lost chains</td><td>ignored</td></tr>
 * </table>
 *
 * <p>An inode number is the disk offset of the directory entry divided by 32, because empty files
 * have no cluster. The root has no entry and is number 1.
 *
 * <p>Memory: up to 20 MiB of cache, 24 MiB for the clusters of a million directories, and 24 bytes
 * per extent of an open file.
 */
@NullMarked
package io.intarsia.formats.filesystem.fat;

import org.jspecify.annotations.NullMarked;
