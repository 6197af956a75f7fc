package io.intarsia.formats.filesystem.btrfs;

import static io.intarsia.formats.filesystem.btrfs.BtrfsLayout.*;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.FeatureSet;

/** The supported incompatible features and flags, and feature names for messages. */
final class Features {
  /** Feature names by bit number. {@link #SUPPORTED} has the supported ones. */
  private static final String[] INCOMPAT = {
    "mixed-backref",
    "default-subvol",
    "mixed-bg",
    "compress-lzo",
    "compress-zstd",
    "big-metadata",
    "extended-iref",
    "raid56",
    "skinny-metadata",
    "no-holes",
    "metadata-uuid",
    "raid1c34",
    "zoned",
    "extent-tree-v2",
    "raid-stripe-tree",
    "-",
    "simple-quota",
    "remap-tree"
  };

  /** Everything up to raid1c34, and simple-quota: bits 0 to 11 and 16. */
  private static final long SUPPORTED = 0x10FFF;

  private static final long HARMLESS_FLAGS =
      FLAG_WRITTEN | FLAG_RELOC | FLAG_ERROR | FLAG_SEEDING | FLAG_CHANGING_BG_TREE;

  private Features() {}

  static void requireKnown(String where, long incompat, long flags) throws UnsupportedException {
    long unknown = incompat & ~SUPPORTED;
    if (unknown != 0) {
      int bit = Long.numberOfTrailingZeros(unknown);
      String name =
          bit < INCOMPAT.length && !INCOMPAT[bit].equals("-")
              ? INCOMPAT[bit]
              : "feature bit " + bit;
      throw new UnsupportedException(where, "unsupported btrfs feature " + name);
    }
    if ((flags & (FLAG_METADUMP | FLAG_METADUMP_V2)) != 0) {
      throw new UnsupportedException(where, "a btrfs metadump contains no file data");
    }
    if ((flags & (FLAG_CHANGING_FSID | FLAG_CHANGING_FSID_V2)) != 0) {
      throw new UnsupportedException(where, "a btrfs UUID change is in progress");
    }
    if ((flags & ~HARMLESS_FLAGS) != 0) {
      throw new UnsupportedException(
          where, "unsupported superblock flags 0x" + Long.toHexString(flags & ~HARMLESS_FLAGS));
    }
  }

  static FeatureSet describe(byte[] superblock) {
    long flags = LittleEndian.i64(superblock, S_FLAGS);
    return new FeatureSet()
        .addIf((flags & FLAG_SEEDING) != 0, "seeding")
        .addBits("flags", flags & ~(FLAG_WRITTEN | FLAG_SEEDING), "-")
        .addBits("compat", LittleEndian.i64(superblock, S_COMPAT_FLAGS), "-")
        .addBits(
            "compat_ro",
            LittleEndian.i64(superblock, S_COMPAT_RO_FLAGS),
            "free-space-tree free-space-tree-valid verity block-group-tree")
        .addBits(
            "incompat", LittleEndian.i64(superblock, S_INCOMPAT_FLAGS), String.join(" ", INCOMPAT));
  }
}
