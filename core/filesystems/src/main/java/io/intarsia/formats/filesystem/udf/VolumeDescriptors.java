package io.intarsia.formats.filesystem.udf;

import static io.intarsia.formats.filesystem.udf.UdfLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.MalformedException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The descriptors of the volume: of each kind the one with the highest sequence number. */
final class VolumeDescriptors {
  private static final int[] BLOCK_SIZES = {2048, 512, 4096, 1024};

  /** The limits on blocks scanned and partitions recorded. */
  private static final int MAX_BLOCKS = 1024;

  private static final int MAX_PARTITIONS = 64;

  private final ByteSource source;
  private final int blockSize;
  private final Map<Integer, byte[]> partitions = new HashMap<>();
  private byte @Nullable [] primary;
  private byte @Nullable [] logical;
  private int blocks;

  private VolumeDescriptors(ByteSource source, int blockSize) {
    this.source = source;
    this.blockSize = blockSize;
  }

  /** Finds the anchor, whose offset depends on the block size, and reads the descriptors. */
  static VolumeDescriptors read(ByteSource source) throws IOException {
    for (int blockSize : BLOCK_SIZES) {
      long last = source.size() / blockSize - 1;
      for (long block : new long[] {ANCHOR_BLOCK, last, last - ANCHOR_BLOCK, 2 * ANCHOR_BLOCK}) {
        byte[] anchor = new VolumeDescriptors(source, blockSize).block(block);
        if (anchor != null
            && Tag.read(anchor) == ANCHOR
            && LittleEndian.u32(anchor, TAG_LOCATION) == block) {
          return ofAnchor(source, blockSize, anchor);
        }
      }
    }
    throw new MalformedException(source.description(), "no UDF anchor volume descriptor");
  }

  private static VolumeDescriptors ofAnchor(ByteSource source, int blockSize, byte[] anchor)
      throws IOException {
    for (int extent : new int[] {ANCHOR_MAIN, ANCHOR_RESERVE}) {
      VolumeDescriptors found = new VolumeDescriptors(source, blockSize);
      found.sequence(LittleEndian.u32(anchor, extent + 4), LittleEndian.u32(anchor, extent));
      if (found.logical != null && !found.partitions.isEmpty()) {
        return found;
      }
    }
    throw new MalformedException(source.description(), "the UDF volume has no valid descriptors");
  }

  private byte @Nullable [] block(long number) throws IOException {
    return Ranges.fits(number, 1, source.size() / blockSize)
        ? source.read(number * blockSize, blockSize)
        : null;
  }

  private void sequence(long first, long bytes) throws IOException {
    long next = first;
    long end = first + bytes / blockSize;
    while (next < end && blocks++ < MAX_BLOCKS) {
      byte[] block = block(next++);
      int kind = block == null ? -1 : Tag.read(block);
      if (block == null || kind == TERMINATOR) {
        return;
      }
      switch (kind) {
        case PRIMARY_VOLUME -> primary = newer(primary, block);
        case LOGICAL_VOLUME -> logical = newer(logical, block);
        case PARTITION -> {
          if (partitions.size() < MAX_PARTITIONS) {
            partitions.merge(LittleEndian.u16(block, PD_NUMBER), block, VolumeDescriptors::newer);
          }
        }
        case VOLUME_POINTER -> {
          next = LittleEndian.u32(block, POINTER_NEXT + 4);
          end = next + LittleEndian.u32(block, POINTER_NEXT) / blockSize;
        }
        default -> {}
      }
    }
  }

  private static byte[] newer(byte @Nullable [] known, byte[] found) {
    return known == null
            || LittleEndian.u32(found, SEQUENCE_NUMBER) >= LittleEndian.u32(known, SEQUENCE_NUMBER)
        ? found
        : known;
  }

  int blockSize() {
    return blockSize;
  }

  byte @Nullable [] primary() {
    return primary;
  }

  byte[] logical() throws MalformedException {
    if (logical == null) {
      throw new MalformedException(source.description(), "no UDF logical volume descriptor");
    }
    return logical;
  }

  /** The descriptor of a partition; null if there is none of that number. */
  byte @Nullable [] partition(int number) {
    return partitions.get(number);
  }
}
