package io.intarsia.formats.filesystem;

import io.intarsia.formats.UnsupportedException;
import java.util.List;

/**
 * The features with which data may be dropped from each type of file system. Being readable is not
 * enough: a feature belongs here only if the allocation map covers every block that it needs.
 */
final class SafeFeatures {
  private SafeFeatures() {}

  /** Takes a {@link FileSystem#type}. Nothing may be dropped from a type without a list. */
  static List<String> of(String type) {
    return switch (type) {
      case "ext2", "ext3", "ext4" ->
          words(
              """
              has_journal ext_attr resize_inode dir_index dir_prealloc sparse_super2 fast_commit
              stable_inodes orphan_file filetype needs_recovery meta_bg extent 64bit mmp flex_bg
              ea_inode metadata_csum_seed large_dir inline_data encrypt casefold sparse_super
              large_file huge_file uninit_bg dir_nlink extra_isize quota bigalloc metadata_csum
              project verity orphan_present
              """);
      case "xfs" ->
          words(
              """
              v4 v5 attr nlink quota align dalign logv2 sector extflg dirv2 ascii-ci morebits
              lazy-count attr2 projid32bit crc ftype finobt rmapbt reflink inobtcount sparse
              meta_uuid bigtime nrext64 exchange parent metadir log_xattrs
              """);
      case "btrfs" ->
          words(
              """
              mixed-backref default-subvol mixed-bg compress-lzo compress-zstd big-metadata
              extended-iref skinny-metadata no-holes metadata-uuid simple-quota free-space-tree
              free-space-tree-valid verity block-group-tree
              """);
      case "reiserfs" -> words("v3.5 v3.6");
      case "ntfs" ->
          words(
              """
              v1.2 v3.0 v3.1 resize-log upgrade-on-mount mounted-on-nt4 no-short-names no-txf
              no-scrub no-corruption-log no-heat-gathering modified-by-chkdsk
              """);
      case "vfat" -> words("FAT12 FAT16 FAT32");
      case "exfat" -> words("v1.0 clear-to-zero volume-guid");
      default -> List.of();
    };
  }

  static void require(String where, String type, FeatureSet features) throws UnsupportedException {
    List<String> safe = of(type);
    List<String> others = safe.isEmpty() ? List.of(type) : features.except(safe);
    if (!others.isEmpty()) {
      throw new UnsupportedException(
          where, "dropping is not known to be safe with " + String.join(", ", others));
    }
  }

  private static List<String> words(String text) {
    return List.of(text.strip().split("\\s+", -1));
  }
}
