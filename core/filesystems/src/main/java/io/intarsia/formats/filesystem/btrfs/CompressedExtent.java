package io.intarsia.formats.filesystem.btrfs;

/**
 * A compressed extent.
 *
 * @param address the logical address; 0 if inline
 * @param storedLength the stored bytes, possibly with padding
 * @param length the uncompressed bytes, at most 128 KiB
 * @param compression 1 zlib, 2 LZO, 3 zstd
 */
record CompressedExtent(long address, int storedLength, int length, int compression) {}
