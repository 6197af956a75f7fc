package io.intarsia.formats.filesystem.btrfs;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.MemorySource;
import io.intarsia.formats.filesystem.DiskTool;
import io.intarsia.formats.filesystem.FileSystem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;
import java.util.zip.GZIPInputStream;

/** Test images, and helpers to corrupt them while keeping their checksums valid. */
final class BtrfsImage {
  static final int NODE = 4096;

  private static final int SUPERBLOCK = 65536;
  private static final int BYTENR = 0x30;

  private static byte[] small = {};

  private BtrfsImage() {}

  /**
   * An image written by Linux 6.18: 16 MiB, mixed block groups, 4 KiB nodes, CRC-32C, single
   * profile. The directories {@code zlib}, {@code lzo} and {@code zstd} each hold the compressed
   * files {@code regular} (300,000 bytes: the lines 1 to 300, repeated) and {@code inline}.
   * Subvolume {@code sub} contains {@code sub/nested}, and {@code snapshot} is a snapshot of {@code
   * sub}.
   */
  static synchronized byte[] small() throws IOException {
    if (small.length == 0) {
      small = resource("small.img.gz");
    }
    return small.clone();
  }

  static byte[] resource(String name) throws IOException {
    try (InputStream in = Objects.requireNonNull(BtrfsImage.class.getResourceAsStream(name))) {
      return new GZIPInputStream(in).readAllBytes();
    }
  }

  /**
   * Creates an image with mkfs.btrfs.
   *
   * @param options separated by spaces
   */
  static Path make(Path directory, int mebibytes, String options) throws IOException {
    Path file = Files.createTempFile(directory, "btrfs", ".img");
    DiskTool.run("truncate", "-s", mebibytes + "M", file);
    List<Object> command = new ArrayList<>(List.of("mkfs.btrfs", "-q"));
    command.addAll(List.of(options.split(" ", -1)));
    command.add(file);
    DiskTool.run(command.toArray());
    return file;
  }

  static FileSystem open(byte[] image) throws IOException {
    return BtrfsFileSystem.READER.open(new MemorySource("image", image));
  }

  /** Recomputes the checksum of a superblock or tree block. */
  static void fixChecksum(byte[] image, int offset, int size) {
    CRC32C crc = new CRC32C();
    crc.update(image, offset + 32, size - 32);
    LittleEndian.put32(image, offset, (int) crc.getValue());
  }

  /** Returns a copy with one superblock field changed and a valid checksum. */
  static byte[] withSuperblock(byte[] image, int offset, long value) {
    byte[] changed = image.clone();
    LittleEndian.put64(changed, SUPERBLOCK + offset, value);
    fixChecksum(changed, SUPERBLOCK, 4096);
    return changed;
  }

  /** Offsets of the apparent blocks of a tree, or of all trees if {@code tree} is negative. */
  static List<Integer> treeBlocks(byte[] image, long tree) {
    List<Integer> offsets = new ArrayList<>();
    for (int at = 1 << 20; at < image.length; at += NODE) {
      boolean fsid =
          Arrays.equals(image, at + 32, at + 48, image, SUPERBLOCK + 32, SUPERBLOCK + 48);
      if (fsid
          && LittleEndian.i64(image, at + BYTENR) != 0
          && (tree < 0 || LittleEndian.i64(image, at + 0x58) == tree)) {
        offsets.add(at);
      }
    }
    return offsets;
  }

  /**
   * Returns the offset of the newest item with this key in any leaf of the tree, or of its payload
   * if {@code data} is set.
   */
  static int item(byte[] image, long tree, long objectId, int type, boolean data) {
    long newest = -1;
    int found = -1;
    for (int block : treeBlocks(image, tree)) {
      long generation = LittleEndian.i64(image, block + 0x50);
      int items = image[block + 0x64] == 0 ? LittleEndian.i32(image, block + 0x60) : 0;
      for (int i = 0; i < items; i++) {
        int item = block + 101 + 25 * i;
        if (LittleEndian.i64(image, item) == objectId
            && (image[item + 8] & 0xFF) == type
            && generation > newest) {
          newest = generation;
          found = data ? block + 101 + LittleEndian.i32(image, item + 17) : item;
        }
      }
    }
    return found;
  }

  /** Recomputes the checksum of the tree block that contains the offset. */
  static void fixBlockChecksum(byte[] image, int offset) {
    fixChecksum(image, offset - offset % NODE, NODE);
  }
}
