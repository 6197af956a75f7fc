package io.intarsia.formats.filesystem.xfs.log;

/** An operation's data: a range of a record body (do not retain it) and its log position. */
record Region(byte[] record, int start, int length, long logOffset) {}
