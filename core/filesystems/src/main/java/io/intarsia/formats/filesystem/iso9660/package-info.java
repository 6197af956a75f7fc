/**
 * Reader of ISO 9660.
 *
 * <p>Specifications: <a
 * href="https://ecma-international.org/publications-and-standards/standards/ecma-119/">ECMA-119</a>,
 * SUSP 1.12 and Rock Ridge 1.12 (IEEE P1281, P1282), Joliet, El Torito, zisofs; where they leave a
 * choice, what {@code fs/isofs} of Linux does with default options.
 *
 * <table>
 * <caption>Supported</caption>
 * <tr><td>directory trees</td><td>Rock Ridge, else Joliet, else plain names in lower case without
 *   {@code ;1}; from the last session that can be found</td></tr>
 * <tr><td>Rock Ridge</td><td>SP, CE, ST, PX, PN, NM, SL, TF, CL, RE; relocated directories appear
 *   only at their original location</td></tr>
 * <tr><td>files</td><td>multi-extent files; zisofs version 1 with blocks of 32 to 128 KiB</td></tr>
 * <tr><td>attributes</td><td>owner 0 and mode 0555 without Rock Ridge; a directory's come from its
 *   {@code .} record; hard links appear as separate files</td></tr>
 * <tr><td>boot</td><td>an El Torito catalog is reported, but its images are not listed</td></tr>
 * <tr><td>UUID</td><td>the volume's modification time, or else creation time, as {@code blkid}
 *   shows it</td></tr>
 * </table>
 *
 * <table>
 * <caption>Not supported</caption>
 * <tr><td>block sizes other than 2048, High Sierra</td><td>rejected or not recognised</td></tr>
 * <tr><td>interleaved files, sparse files (SF), zisofs 2</td><td>an error for the affected
 *   file</td></tr>
 * <tr><td>cross-linked directories</td><td>listed for the first directory; an error for the
 *   others</td></tr>
 * <tr><td>associated files</td><td>not shown, as in Linux</td></tr>
 * <tr><td>AAIP attributes and ACLs, extended attribute records</td><td>ignored</td></tr>
 * <tr><td>free space</td><td>the format has no allocation map</td></tr>
 * </table>
 *
 * <p>An inode number is the byte offset of the file's first record. A directory uses its {@code .}
 * record, so that it has one number even if it has two names.
 *
 * <p>Memory: up to 12 MiB of cache, 24 MiB for directory blocks, 256 KiB per zisofs block, and 24
 * bytes per extent of an open file.
 */
@NullMarked
package io.intarsia.formats.filesystem.iso9660;

import org.jspecify.annotations.NullMarked;
