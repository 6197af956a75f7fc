package io.intarsia.formats.filesystem.xfs.log;

import io.intarsia.bytes.ByteSource;

/**
 * A file system as its log leaves it.
 *
 * @param fileSystem its bytes, of which some come from the log
 * @param transactions how many were replayed
 * @param unfinished how many changes of the blocks or attributes of files had begun, and would be
 *     finished by Linux
 */
public record LogReplay(ByteSource fileSystem, long transactions, long unfinished) {}
