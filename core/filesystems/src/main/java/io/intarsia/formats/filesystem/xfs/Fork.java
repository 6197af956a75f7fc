package io.intarsia.formats.filesystem.xfs;

/**
 * The data fork or attribute fork of an inode.
 *
 * @param format one of the FMT constants, or another number on a damaged disk
 * @param offset in the inode's bytes
 * @param length in bytes; 0 if the fork is absent
 * @param extents the recorded number of extents
 */
record Fork(int format, int offset, int length, long extents) {}
