package io.intarsia.formats.filesystem.udf;

import static io.intarsia.formats.filesystem.udf.UdfLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.PagedSource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.AbstractVolume;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.fat.DirectoryClusters;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A logical volume, whose blocks are addressed by partition and block number. */
final class Volume extends AbstractVolume {
  private static final int MAX_CACHE_BYTES = 8 << 20;
  private static final String METADATA = "*UDF Metadata Partition";

  private final ByteSource pages;
  private final VolumeDescriptors descriptors;
  private final List<Partition> partitions = new ArrayList<>();
  private final DirectoryClusters directoryBlocks = new DirectoryClusters();

  private Volume(ByteSource source, VolumeDescriptors descriptors) {
    super(source);
    this.pages = new PagedSource(source, MAX_CACHE_BYTES);
    this.descriptors = descriptors;
  }

  static Volume open(ByteSource source) throws IOException {
    Volume volume = new Volume(source, VolumeDescriptors.read(source));
    byte[] logical = volume.descriptors.logical();
    long blockSize = LittleEndian.u32(logical, LVD_BLOCK_SIZE);
    if (blockSize != volume.blockSize()) {
      throw volume.unsupported(
          "UDF block size " + blockSize + " differs from sector size " + volume.blockSize());
    }
    volume.addPartitions(logical);
    return volume;
  }

  private void addPartitions(byte[] logical) throws IOException {
    long count = LittleEndian.u32(logical, LVD_MAPS);
    long end = LVD_MAP_TABLE + LittleEndian.u32(logical, LVD_MAP_BYTES);
    int at = LVD_MAP_TABLE;
    for (long i = 0; i < count; i++) {
      int length = at + MAP_LENGTH < logical.length ? logical[at + MAP_LENGTH] & 0xFF : 0;
      if (length < MAP_PLAIN_PARTITION + 2 || at + length > Math.min(end, logical.length)) {
        throw malformed("the partition maps are damaged");
      }
      partitions.add(partition(logical, at, length));
      at += length;
    }
  }

  private Partition partition(byte[] logical, int at, int length) throws IOException {
    if (logical[at] == MAP_PLAIN) {
      return physical(LittleEndian.u16(logical, at + MAP_PLAIN_PARTITION));
    }
    String name =
        length < MAP_NAMED_BYTES
            ? "of an unknown kind"
            : new String(logical, at + MAP_NAME, MAP_NAME_BYTES, StandardCharsets.ISO_8859_1)
                .replace("\0", "");
    if (!name.equals(METADATA)) {
      throw unsupported("unsupported UDF partition " + name);
    }
    Partition holder = physical(LittleEndian.u16(logical, at + MAP_NAMED_PARTITION));
    long file = LittleEndian.u32(logical, at + MAP_METADATA_FILE);
    List<Extent> pieces = new ArrayList<>();
    FileEntry.read(this, holder, file).extents(pieces::add);
    return new Partition(source.description(), List.copyOf(pieces));
  }

  private Partition physical(int number) throws IOException {
    byte[] descriptor = descriptors.partition(number);
    if (descriptor == null) {
      throw malformed("partition " + number + " has no descriptor");
    }
    long start = LittleEndian.u32(descriptor, PD_START) * blockSize();
    long length = LittleEndian.u32(descriptor, PD_BLOCKS) * blockSize();
    long available = Math.clamp(source.size() - start, 0, length);
    return new Partition(
        source.description(), List.of(new Extent(0, available, Extent.Kind.PLAIN, start)));
  }

  /** The number of the inode that holds the root directory. */
  long root() throws IOException {
    byte[] set = block(address(descriptors.logical(), LVD_FILE_SET));
    if (Tag.read(set) != FILE_SET) {
      throw malformed("the file set descriptor is damaged");
    }
    return address(set, FSD_ROOT);
  }

  /** The address in a long allocation descriptor, encoded as an inode number. */
  static long address(byte[] bytes, int at) {
    return (long) LittleEndian.u16(bytes, at + LONG_PARTITION) << 32
        | LittleEndian.u32(bytes, at + 4);
  }

  Partition partitionOf(long address) throws MalformedException {
    long number = address >>> 32;
    if (number >= partitions.size()) {
      throw malformed("partition " + number + " does not exist");
    }
    return partitions.get((int) number);
  }

  byte[] block(long address) throws IOException {
    return block(partitionOf(address), address & 0xFFFFFFFFL);
  }

  byte[] block(Partition partition, long number) throws IOException {
    byte[] block = new byte[blockSize()];
    partition.map(
        number * block.length,
        block.length,
        0,
        piece ->
            pages.read(piece.diskOffset(), block, (int) piece.fileOffset(), (int) piece.length()));
    return block;
  }

  int blockSize() {
    return descriptors.blockSize();
  }

  /** The source with a cache for small reads. */
  ByteSource pages() {
    return pages;
  }

  /** The directory that owns each block. */
  DirectoryClusters directoryBlocks() {
    return directoryBlocks;
  }

  @Nullable String label() throws IOException {
    byte[] label = Text.field(descriptors.logical(), LVD_IDENTIFIER, LVD_IDENTIFIER_BYTES);
    return label == null ? null : new String(label, StandardCharsets.UTF_8);
  }

  /** The first 16 characters of the volume set's identifier; null without it. */
  @Nullable String uuid() {
    byte[] primary = descriptors.primary();
    byte[] name =
        primary == null ? null : Text.field(primary, PVD_SET_IDENTIFIER, SET_IDENTIFIER_BYTES);
    return name == null ? null : VolumeId.of(name);
  }
}
