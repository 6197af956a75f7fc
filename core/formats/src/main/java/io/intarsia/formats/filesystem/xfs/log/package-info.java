/**
 * Replays the log of XFS in memory: what was committed but is not in place stands over the file
 * system's own bytes, which nobody changes.
 *
 * <p>Specification: the chapter "Journaling Log" of <a
 * href="https://mirrors.edge.kernel.org/pub/linux/utils/fs/xfs/docs/xfs_filesystem_structure.pdf">XFS
 * Algorithms and Data Structures</a>; for the order in which things are replayed, and what is newer
 * on the disk and stays, what Linux does.
 *
 * <table>
 * <caption>What is replayed</caption>
 * <tr><td>records</td><td>versions 1 and 2, up to 256 KiB, around the end of the log; checksums; a
 *   last few that were not written in full end the log before them</td></tr>
 * <tr><td>buffers</td><td>all, but those that a later transaction cancels</td></tr>
 * <tr><td>inodes</td><td>core, data and attributes in every form, device numbers; clusters of new
 *   inodes</td></tr>
 * </table>
 *
 * <table>
 * <caption>What is not</caption>
 * <tr><td>lists of unlinked inodes, quota</td><td>left out; no name leads there</td></tr>
 * <tr><td>intents</td><td>not finished. Those that change which blocks or attributes a file has are
 *   counted, so that it can be said; the others concern free space only</td></tr>
 * <tr><td>logs of big-endian machines, logs on other devices</td><td>refused</td></tr>
 * </table>
 *
 * <p>Memory: 64 MiB of changed pages, which are compressed; while the log is replayed, 128 MiB of
 * them as they are, 64 MiB for where transactions stand that are not complete yet, 16 MiB for the
 * words of the log that gave way to cycles, and 25 MiB for a quarter of a million cancelled
 * buffers. A log that needs more is refused.
 */
@NullMarked
package io.intarsia.formats.filesystem.xfs.log;

import org.jspecify.annotations.NullMarked;
