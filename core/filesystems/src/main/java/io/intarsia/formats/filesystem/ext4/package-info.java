/**
 * Reader of ext2, ext3 and ext4.
 *
 * <p>Specification: <a href="https://docs.kernel.org/filesystems/ext4/">ext4 Data Structures and
 * Algorithms</a>; for the journal's recovery, what {@code fs/jbd2/recovery.c} of Linux does.
 *
 * <table>
 * <caption>Supported</caption>
 * <tr><td>block maps</td><td>extents, indirect blocks, inline data (padded with zeros to the file's
 *   size); blocks of 1 KiB to 64 KiB, bigalloc. Maps that Linux rejects as corrupt are malformed
 *   here too, so that a file never returns foreign data</td></tr>
 * <tr><td>groups</td><td>flex_bg, meta_bg, sparse_super, sparse_super2, 64bit, uninitialised
 *   groups</td></tr>
 * <tr><td>directories</td><td>linear, hashed (dir_index and large_dir, read linearly), inline,
 *   casefold</td></tr>
 * <tr><td>extended attributes</td><td>in the inode, in a block, in separate inodes (ea_inode);
 *   POSIX ACLs keep their on-disk encoding</td></tr>
 * <tr><td>journal</td><td>replayed in memory if needs_recovery is set: all tag and checksum
 *   versions, 64bit, revoke records</td></tr>
 * <tr><td>checksums</td><td>journal data with a bad checksum is never replayed; a superblock, group
 *   descriptor, inode, extent block, directory or attribute block with one is read and counted in a
 *   warning; no free space is reported if the superblock, a group descriptor or a block bitmap has
 *   one</td></tr>
 * </table>
 *
 * <table>
 * <caption>Not supported</caption>
 * <tr><td>compression, dirdata</td><td>rejected, as in Linux</td></tr>
 * <tr><td>external journals</td><td>not replayed, with a warning; no free space is
 *   reported</td></tr>
 * <tr><td>fast commits</td><td>not applied, with a warning; no free space is reported if the
 *   feature is enabled and the journal needs recovery</td></tr>
 * <tr><td>encryption</td><td>reading an encrypted file fails, encrypted link targets are empty, and
 *   names are shown as ciphertext in base64url</td></tr>
 * <tr><td>backup superblocks</td><td>not tried if the primary is damaged</td></tr>
 * <tr><td>hidden attributes</td><td>system.data and the encryption context are not listed</td></tr>
 * <tr><td>orphans</td><td>not truncated or deleted; those that would be deleted have no directory
 *   entry</td></tr>
 * </table>
 */
@NullMarked
package io.intarsia.formats.filesystem.ext4;

import org.jspecify.annotations.NullMarked;
