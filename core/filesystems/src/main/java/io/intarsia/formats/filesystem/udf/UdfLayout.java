package io.intarsia.formats.filesystem.udf;

/** Offsets in bytes and constants of ECMA-167 (parts 2 to 4) and UDF. */
final class UdfLayout {
  // Volume recognition sequence: 2048-byte structures that begin with a type and an identifier
  static final int RECOGNITION = 32768;
  static final int RECOGNITION_BYTES = 2048;
  static final int MAX_RECOGNITION = 64;
  static final int IDENTIFIER = 1;
  static final int IDENTIFIER_BYTES = 5;

  // Descriptor tag
  static final int TAG_ID = 0;
  static final int TAG_CHECKSUM = 4;
  static final int TAG_CRC = 8;
  static final int TAG_CRC_LENGTH = 10;
  static final int TAG_LOCATION = 12;
  static final int TAG_BYTES = 16;

  static final int PRIMARY_VOLUME = 1;
  static final int ANCHOR = 2;
  static final int VOLUME_POINTER = 3;
  static final int PARTITION = 5;
  static final int LOGICAL_VOLUME = 6;
  static final int TERMINATOR = 8;
  static final int FILE_SET = 256;
  static final int FILE_IDENTIFIER = 257;
  static final int ALLOCATION_EXTENT = 258;
  static final int INDIRECT_ENTRY = 259;
  static final int FILE_ENTRY = 261;
  static final int EXTENDED_FILE_ENTRY = 266;

  // Anchor volume descriptor pointer: two extents of a length and a block
  static final int ANCHOR_BLOCK = 256;
  static final int ANCHOR_MAIN = 16;
  static final int ANCHOR_RESERVE = 24;

  // Descriptors of the volume
  static final int SEQUENCE_NUMBER = 16;
  static final int POINTER_NEXT = 20;
  static final int PVD_SET_IDENTIFIER = 72;
  static final int SET_IDENTIFIER_BYTES = 128;
  static final int PD_NUMBER = 22;
  static final int PD_START = 188;
  static final int PD_BLOCKS = 192;
  static final int LVD_IDENTIFIER = 84;
  static final int LVD_IDENTIFIER_BYTES = 128;
  static final int LVD_BLOCK_SIZE = 212;
  static final int LVD_FILE_SET = 248;
  static final int LVD_MAP_BYTES = 264;
  static final int LVD_MAPS = 268;
  static final int LVD_MAP_TABLE = 440;

  // Partition maps
  static final int MAP_LENGTH = 1;
  static final int MAP_PLAIN = 1;
  static final int MAP_PLAIN_PARTITION = 4;
  static final int MAP_NAME = 5;
  static final int MAP_NAME_BYTES = 23;
  static final int MAP_NAMED_PARTITION = 38;
  static final int MAP_METADATA_FILE = 40;
  static final int MAP_NAMED_BYTES = 64;

  // File set descriptor
  static final int FSD_ROOT = 400;

  // File entries: the fields common to both kinds, then the others
  static final int FE_STRATEGY = 20;
  static final int FE_TYPE = 27;
  static final int FE_FLAGS = 34;
  static final int FE_UID = 36;
  static final int FE_GID = 40;
  static final int FE_PERMISSIONS = 44;
  static final int FE_LINKS = 48;
  static final int FE_SIZE = 56;
  static final int FE_MODIFIED = 84;
  static final int FE_ATTRIBUTE_BYTES = 168;
  static final int FE_DATA = 176;
  static final int EFE_MODIFIED = 92;
  static final int EFE_ATTRIBUTE_BYTES = 208;
  static final int EFE_DATA = 216;
  static final int DEFAULT_STRATEGY = 4;

  static final int FLAG_ALLOCATION = 7;
  static final int SHORT_DESCRIPTORS = 0;
  static final int LONG_DESCRIPTORS = 1;
  static final int EMBEDDED = 3;
  static final int FLAG_SET_UID = 1 << 6;
  static final int FLAG_SET_GID = 1 << 7;
  static final int FLAG_STICKY = 1 << 8;

  // Allocation descriptors: the upper two bits of the length are a kind
  static final int SHORT_BYTES = 8;
  static final int LONG_BYTES = 16;
  static final int LONG_PARTITION = 8;
  static final int EXTENT_RECORDED = 0;
  static final int EXTENT_CONTINUES = 3;
  static final int AED_BYTES = 20;
  static final int AED_DATA = 24;

  // File identifier descriptor: an entry of a directory
  static final int FID_FLAGS = 18;
  static final int FID_NAME_BYTES = 19;
  static final int FID_ENTRY = 20;
  static final int FID_IMPLEMENTATION_BYTES = 36;
  static final int FID_DATA = 38;
  static final int FID_DELETED = 0x04;
  static final int FID_PARENT = 0x08;

  private UdfLayout() {}
}
