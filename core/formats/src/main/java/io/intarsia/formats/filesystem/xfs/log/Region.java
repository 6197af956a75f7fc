package io.intarsia.formats.filesystem.xfs.log;

/**
 * What an operation holds.
 *
 * @param record body of its record; not to be kept
 * @param start its first byte there
 * @param length in bytes
 * @param place its first byte in the log
 */
record Region(byte[] record, int start, int length, long place) {}
