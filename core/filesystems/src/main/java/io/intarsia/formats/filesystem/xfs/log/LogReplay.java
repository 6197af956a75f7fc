package io.intarsia.formats.filesystem.xfs.log;

import io.intarsia.bytes.OverlaySource;

/**
 * The replayed file system, the number of transactions, and the number of unfinished changes to
 * files' blocks or attributes, which Linux would complete.
 */
public record LogReplay(OverlaySource fileSystem, long transactions, long unfinished) {}
