/**
 * Replays the XFS log. Committed changes are overlaid on the source, which is never modified.
 *
 * <p>Specification: the chapter "Journaling Log" of <a
 * href="https://mirrors.edge.kernel.org/pub/linux/utils/fs/xfs/docs/xfs_filesystem_structure.pdf">XFS
 * Algorithms and Data Structures</a>; Linux is the reference for the replay order, and for which
 * on-disk changes are newer.
 *
 * <table>
 * <caption>Replayed</caption>
 * <tr><td>records</td><td>versions 1 and 2, up to 256 KiB, including those that wrap around;
 *   checksums are verified, and torn records at the head are discarded</td></tr>
 * <tr><td>buffers</td><td>all except those that a later transaction cancels</td></tr>
 * <tr><td>inodes</td><td>the core, both forks in every format, device numbers; new inode
 *   clusters</td></tr>
 * </table>
 *
 * <table>
 * <caption>Not replayed</caption>
 * <tr><td>unlinked inode lists, quotas</td><td>skipped, since no directory entry refers to
 *   them</td></tr>
 * <tr><td>intents</td><td>not completed. Those that change a file's blocks or attributes are
 *   counted for a warning; the others affect only free space</td></tr>
 * <tr><td>big-endian logs, external logs</td><td>rejected</td></tr>
 * </table>
 *
 * <p>Changed pages beyond the first 8 MiB are compressed, and spill to a scratch file. During
 * replay, the heap also holds 32 MiB of uncompressed pages, up to 16 MiB of cycle data, and tables
 * that grow with the log.
 */
@NullMarked
package io.intarsia.formats.filesystem.xfs.log;

import org.jspecify.annotations.NullMarked;
