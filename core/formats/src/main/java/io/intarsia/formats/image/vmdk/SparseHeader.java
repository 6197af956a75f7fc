package io.intarsia.formats.image.vmdk;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.Ranges;
import io.intarsia.bytes.Zeros;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.util.Arrays;

/**
 * The header of a sparse extent.
 *
 * @param capacity sectors of the disk; 0 where the file holds nothing but a descriptor
 * @param grainSectors a power of two
 * @param descriptor the sector of the embedded descriptor, 0 for none
 * @param tableEntries entries of a grain table
 * @param redundantDirectory its sector, or -1 when there is none
 */
record SparseHeader(
    int flags,
    long capacity,
    int grainSectors,
    long descriptor,
    long descriptorSectors,
    int tableEntries,
    long redundantDirectory,
    long directory) {

  /** Reads the header, and the footer if indicated. Rejects later versions and non-deflate data. */
  static SparseHeader read(ByteSource file) throws IOException {
    if (isEsx(file)) {
      return parseEsx(file);
    }
    SparseHeader header = parse(file, 0);
    if (header.directory != VmdkLayout.DIRECTORY_IN_FOOTER) {
      return header;
    }
    long fileOffset = footer(file);
    if (fileOffset < VmdkLayout.HEADER_BYTES) {
      throw new MalformedException(file.description(), "the VMDK footer is missing");
    }
    SparseHeader footer = parse(file, fileOffset);
    if (footer.directory == VmdkLayout.DIRECTORY_IN_FOOTER || footer.capacity != header.capacity) {
      throw new MalformedException(file.description(), "the VMDK footer contradicts the header");
    }
    return footer;
  }

  static boolean isEsx(ByteSource file) throws IOException {
    return file.size() >= VmdkLayout.HEADER_BYTES
        && LittleEndian.i32(file.read(0, Integer.BYTES), 0) == VmdkLayout.ESX_MAGIC;
  }

  /**
   * The footer is the last non-zero sector, since the end-of-stream marker and padding are zeros.
   */
  private static long footer(ByteSource file) throws IOException {
    long fileOffset = file.size() - VmdkLayout.FOOTER_FROM_END;
    long first = Math.max(0, fileOffset - VmdkLayout.MAX_PADDING_BYTES);
    byte[] sector = new byte[VmdkLayout.SECTOR];
    for (long at = fileOffset; at >= first; at -= VmdkLayout.SECTOR) {
      file.read(at, sector, 0, sector.length);
      if (!Zeros.isZero(sector, 0, sector.length)) {
        return at;
      }
    }
    return fileOffset;
  }

  private static SparseHeader parseEsx(ByteSource file) throws IOException {
    byte[] bytes = file.read(0, VmdkLayout.HEADER_BYTES);
    int version = LittleEndian.i32(bytes, VmdkLayout.VERSION_OFFSET);
    if (version != 1) {
      throw new UnsupportedException(
          file.description(), "unsupported ESX sparse extent (COWD) version " + version);
    }
    SparseHeader header =
        new SparseHeader(
            0,
            LittleEndian.u32(bytes, VmdkLayout.ESX_CAPACITY_OFFSET),
            LittleEndian.i32(bytes, VmdkLayout.ESX_GRAIN_SIZE_OFFSET),
            0,
            0,
            VmdkLayout.MAX_TABLE_ENTRIES,
            -1,
            LittleEndian.u32(bytes, VmdkLayout.ESX_DIRECTORY_OFFSET));
    header.requireValid(file.description(), file.size());
    return header;
  }

  private static SparseHeader parse(ByteSource file, long fileOffset) throws IOException {
    String where = file.description();
    if (!Ranges.fits(fileOffset, VmdkLayout.HEADER_BYTES, file.size())) {
      throw new MalformedException(where, "the VMDK header is missing or truncated");
    }
    byte[] bytes = file.read(fileOffset, VmdkLayout.HEADER_BYTES);
    if (LittleEndian.i32(bytes, 0) != VmdkLayout.MAGIC) {
      throw new MalformedException(where, "no VMDK header at byte " + fileOffset);
    }
    int version = LittleEndian.i32(bytes, VmdkLayout.VERSION_OFFSET);
    if (version < 1 || version > VmdkLayout.MAX_VERSION) {
      throw new UnsupportedException(where, "unsupported VMDK version " + version);
    }
    int flags = LittleEndian.i32(bytes, VmdkLayout.FLAGS_OFFSET);
    requireLineEnds(where, flags, bytes);
    requireDeflate(where, flags, LittleEndian.u16(bytes, VmdkLayout.COMPRESSION_OFFSET));
    boolean redundant = (flags & VmdkLayout.FLAG_REDUNDANT) != 0;
    SparseHeader header =
        new SparseHeader(
            flags,
            LittleEndian.i64(bytes, VmdkLayout.CAPACITY_OFFSET),
            Math.clamp(
                LittleEndian.i64(bytes, VmdkLayout.GRAIN_SIZE_OFFSET), -1, Integer.MAX_VALUE),
            LittleEndian.i64(bytes, VmdkLayout.DESCRIPTOR_OFFSET),
            LittleEndian.i64(bytes, VmdkLayout.DESCRIPTOR_SIZE_OFFSET),
            LittleEndian.i32(bytes, VmdkLayout.TABLE_ENTRIES_OFFSET),
            redundant ? LittleEndian.i64(bytes, VmdkLayout.REDUNDANT_DIRECTORY_OFFSET) : -1,
            LittleEndian.i64(bytes, VmdkLayout.DIRECTORY_OFFSET));
    header.requireValid(where, file.size());
    return header;
  }

  private static void requireLineEnds(String where, int flags, byte[] bytes)
      throws MalformedException {
    int at = VmdkLayout.LINE_ENDS_OFFSET;
    byte[] found = Arrays.copyOfRange(bytes, at, at + VmdkLayout.LINE_ENDS.length);
    if ((flags & VmdkLayout.FLAG_LINE_ENDS) != 0 && !Arrays.equals(found, VmdkLayout.LINE_ENDS)) {
      throw new MalformedException(
          where, "the VMDK file was damaged by a text-mode transfer; copy it again in binary mode");
    }
  }

  private static void requireDeflate(String where, int flags, int compression)
      throws UnsupportedException {
    if ((flags & VmdkLayout.FLAG_COMPRESSED) != 0
        && compression != VmdkLayout.COMPRESSION_DEFLATE) {
      throw new UnsupportedException(where, "unsupported VMDK compression type " + compression);
    }
  }

  private void requireValid(String where, long fileSize) throws IOException {
    if (capacity < 0 || capacity > VmdkLayout.MAX_SECTORS) {
      throw new MalformedException(where, "invalid VMDK capacity: " + capacity);
    }
    if (descriptor < 0
        || descriptorSectors < 0
        || descriptorSectors > VmdkLayout.MAX_DESCRIPTOR_BYTES / VmdkLayout.SECTOR
        || descriptor > fileSize / VmdkLayout.SECTOR - descriptorSectors) {
      throw new MalformedException(where, "the VMDK descriptor is outside the file");
    }
    if (capacity > 0) {
      requireValidGrains(where);
    }
  }

  private void requireValidGrains(String where) throws IOException {
    if (grainSectors < 1
        || grainSectors > VmdkLayout.MAX_GRAIN_SECTORS
        || Integer.bitCount(grainSectors) != 1) {
      throw new MalformedException(where, "invalid VMDK grain size: " + grainSectors);
    }
    if (isCompressed() && grainBytes() > VmdkLayout.MAX_COMPRESSED_GRAIN_BYTES) {
      throw new UnsupportedException(
          where, "compressed VMDK grains of " + grainBytes() + " bytes are not supported");
    }
    if (tableEntries < 1 || tableEntries > VmdkLayout.MAX_TABLE_ENTRIES) {
      throw new MalformedException(where, "invalid VMDK grain table size: " + tableEntries);
    }
  }

  /** Whether this is the capacity for that size, which VirtualBox rounds up to whole grains. */
  boolean holds(long sectors) {
    return sectors <= capacity && capacity - sectors < grainSectors;
  }

  boolean isCompressed() {
    return (flags & VmdkLayout.FLAG_COMPRESSED) != 0;
  }

  boolean hasMarkers() {
    return (flags & VmdkLayout.FLAG_MARKERS) != 0;
  }

  boolean hasZeroGrains() {
    return (flags & VmdkLayout.FLAG_ZERO_GRAINS) != 0;
  }

  long grainBytes() {
    return (long) grainSectors * VmdkLayout.SECTOR;
  }

  long diskBytes() {
    return capacity * VmdkLayout.SECTOR;
  }
}
