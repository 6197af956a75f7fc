package io.intarsia.formats.filesystem.xfs.log;

import io.intarsia.bytes.ByteSource;

/**
 * The file system parameters that log recovery needs.
 *
 * @param fileSystem its bytes
 * @param logOffset first byte of the internal log
 * @param logBytes length of the log
 * @param uuid the UUID in log records
 * @param metadataUuid the UUID in metadata blocks
 * @param isVersion5 whether metadata has checksums and log sequence numbers
 * @param blockLog binary logarithm of the block size
 * @param agBlocks blocks of every allocation group but the last
 * @param agBlockLog bits of a block number that count within the group
 * @param inodeSize in bytes
 * @param inodesPerBlockLog bits of an inode number that count within the block
 */
public record Geometry(
    ByteSource fileSystem,
    long logOffset,
    long logBytes,
    byte[] uuid,
    byte[] metadataUuid,
    boolean isVersion5,
    int blockLog,
    long agBlocks,
    int agBlockLog,
    int inodeSize,
    int inodesPerBlockLog) {}
