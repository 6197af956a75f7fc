/**
 * Reader of exFAT.
 *
 * <p>Specification: <a
 * href="https://learn.microsoft.com/windows/win32/fileio/exfat-specification">exFAT file system
 * specification</a>; where it is silent, what {@code fs/exfat} of Linux does with default options
 * and a umask of 022.
 *
 * <table>
 * <caption>Supported</caption>
 * <tr><td>boot regions</td><td>the main one, or the backup if the main one has a bad checksum or
 *   field; sectors of 512 to 4096 bytes, clusters of up to 32 MiB</td></tr>
 * <tr><td>files</td><td>with and without FAT chains (NoFatChain); bytes past the valid data length
 *   read as zeros</td></tr>
 * <tr><td>directories</td><td>entry sets with a valid checksum; each invalid set is an error, as is
 *   a directory in clusters that are marked free</td></tr>
 * <tr><td>attributes</td><td>owner 0 and mode 0755, or 0555 for read-only files; directories are
 *   always 0755</td></tr>
 * <tr><td>times</td><td>modification times to 10 ms, with their UTC offset, or as UTC if it is not
 *   valid; 0 for the root</td></tr>
 * <tr><td>names</td><td>UTF-8; a lone surrogate takes three bytes</td></tr>
 * <tr><td>free space</td><td>from the allocation bitmap, if the main boot region and the up-case
 *   table have valid checksums and the volume is clean and not truncated</td></tr>
 * </table>
 *
 * <table>
 * <caption>Not supported</caption>
 * <tr><td>two FATs (TexFAT)</td><td>the active FAT and bitmap are read; no free space is
 *   reported</td></tr>
 * <tr><td>damaged file system name in the main boot sector</td><td>not recognised, even if the
 *   backup is intact</td></tr>
 * <tr><td>volume GUID, vendor extensions, access control</td><td>ignored</td></tr>
 * <tr><td>cross-linked files</td><td>read until the volume has followed 256 links per cluster since
 *   it was opened</td></tr>
 * <tr><td>cross-linked directories</td><td>listed for the first directory; an error for the
 *   others</td></tr>
 * <tr><td>directories larger than 256 MiB</td><td>rejected, as the specification requires</td></tr>
 * </table>
 *
 * <p>Memory: up to 9 MiB of cache, 24 MiB for the clusters of a million directories, 128 KiB for
 * the up-case table while it is verified, and 24 bytes per extent of an open file or the bitmap.
 */
@NullMarked
package io.intarsia.formats.filesystem.exfat;

import org.jspecify.annotations.NullMarked;
