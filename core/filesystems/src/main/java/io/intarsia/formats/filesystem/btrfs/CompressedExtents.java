package io.intarsia.formats.filesystem.btrfs;

import io.intarsia.bytes.RecentlyUsed;
import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;

/** Decompresses extents, and caches the most recently used 2 MiB. */
final class CompressedExtents {
  private static final int CACHED_EXTENTS = 16;

  private final Volume volume;
  private final RecentlyUsed<CompressedExtent, byte[]> cache = new RecentlyUsed<>(CACHED_EXTENTS);

  CompressedExtents(Volume volume) {
    this.volume = volume;
  }

  /** The bytes of a compressed or inline extent; plain inline data starts at {@code inlineAt}. */
  byte[] bytes(FileExtent extent) throws IOException {
    CompressedExtent stored = extent.stored();
    byte[] inline = extent.inline();
    if (stored == null) {
      return Objects.requireNonNull(inline);
    }
    if (inline == null) {
      return cache.get(stored, () -> onDisk(stored));
    }
    // Newer kernels compress the whole sector, and truncating a file shortens only its extent.
    byte[] sector = new byte[Math.max(stored.length(), volume.superblock().sectorSize())];
    return decompress(stored, inline, extent.inlineAt(), extent.inlineLength(), sector);
  }

  private byte[] onDisk(CompressedExtent stored) throws IOException {
    byte[] source = new byte[stored.storedLength()];
    volume.read(stored.address(), source, 0, source.length);
    return decompress(stored, source, 0, source.length, new byte[stored.length()]);
  }

  /** The decompressed data may be shorter than the extent; Linux pads it with zeros. */
  private byte[] decompress(
      CompressedExtent stored, byte[] source, int at, int length, byte[] target)
      throws IOException {
    boolean valid =
        switch (stored.compression()) {
          case Decoders.ZLIB -> Decoders.zlib(source, at, length, target);
          case Decoders.LZO ->
              LzoDecoder.decode(
                  Arrays.copyOfRange(source, at, at + length),
                  volume.superblock().sectorSize(),
                  target);
          case Decoders.ZSTD -> Decoders.zstd(source, at, length, target);
          default -> throw volume.unsupported("unsupported compression " + stored.compression());
        };
    if (!valid) {
      throw volume.bad("compressed extent at logical address " + stored.address());
    }
    return target;
  }
}
