package io.intarsia.formats.filesystem.xfs.log;

import io.intarsia.bytes.ByteSource;

/**
 * What the recovery has to know of a file system.
 *
 * @param fileSystem its bytes
 * @param logOffset first byte of the internal log
 * @param logBytes length of the log
 * @param uuid what records of the log bear
 * @param metadataUuid what blocks bear
 * @param describesItself whether it is of version 5: metadata bear checksums and the number of the
 *     log record that they are from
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
    boolean describesItself,
    int blockLog,
    long agBlocks,
    int agBlockLog,
    int inodeSize,
    int inodesPerBlockLog) {}
