package io.intarsia.formats.filesystem.xfs.log;

import io.intarsia.bytes.ByteSource;

/** The replayed file system, and the counts of transactions and of unfinished file intents. */
public record LogReplay(ByteSource fileSystem, long transactions, long unfinished) {}
