package io.intarsia.interop;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/**
 * An empty file system image with random features that this kernel can mount.
 *
 * @param options the command that created it, for messages
 * @param work the mount options with which it is populated
 */
public record RandomFileSystem(Path image, Kind kind, String options, String work) {
  private static final int ATTEMPTS = 50;
  private static final List<String> EXT2 =
      List.of("^dir_index", "^resize_inode", "^sparse_super", "^filetype", "^large_file");

  private static final List<String> EXT4 =
      List.of(
          "^64bit",
          "^dir_index",
          "^dir_nlink",
          "^extra_isize",
          "^flex_bg",
          "^has_journal",
          "^huge_file",
          "^metadata_csum",
          "^64bit,^extent",
          "^resize_inode,meta_bg",
          "^resize_inode,sparse_super2",
          "bigalloc",
          "ea_inode",
          "fast_commit",
          "inline_data",
          "large_dir",
          "metadata_csum_seed",
          "orphan_file",
          "project,quota");

  /** The file system type, and the options with which the kernel mounts a copy for comparison. */
  public enum Kind {
    EXT2("loop,noatime"),
    EXT3("loop,noatime"),
    EXT4("loop,noatime"),
    XFS("loop,noatime"),
    /** Of two devices with one UUID the kernel uses the last written, so copies are read-only. */
    BTRFS("ro,loop");

    private final String referenceMountOptions;

    Kind(String referenceMountOptions) {
      this.referenceMountOptions = referenceMountOptions;
    }

    public String referenceMountOptions() {
      return referenceMountOptions;
    }
  }

  /** Creates a file system, choosing new options whenever the tools or the kernel reject them. */
  public static RandomFileSystem make(Path image, Random random, Kind kind) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      RandomFileSystem drawn =
          switch (kind) {
            case EXT2, EXT3 -> ext(image, random, kind, EXT2);
            case EXT4 -> ext(image, random, kind, EXT4);
            case XFS -> xfs(image, random);
            case BTRFS -> btrfs(image, random);
          };
      Tool.script(Path.of("/"), "rm -f " + image + "; truncate -s " + drawn.size() + " " + image);
      Tool made = Tool.upTo(255, "sh", "-c", drawn.options + " " + image);
      if (made.status() == 0 && Kernel.canMount(image, "loop," + drawn.work)) {
        return drawn;
      }
    }
    throw new AssertionError("no " + kind + " could be made");
  }

  /** With inline data, Linux crashes when small files are resized at random. */
  public boolean hasInlineData() {
    return options.contains("inline_data");
  }

  /** Whether Intarsia and the kernel agree on a copy that is taken while it is mounted. */
  public boolean mayBeCopiedMounted() {
    return !options.contains("fast_commit");
  }

  /** Syncs and copies the mounted image. The copy's journal needs recovery. */
  public void copyMounted(Path point, Path copy) {
    Tool.run("sync", "-f", point);
    Tool.run("cp", "--sparse=always", image, copy);
  }

  private String size() {
    return switch (kind) {
      case EXT2, EXT3, EXT4, XFS -> "96M";
      case BTRFS -> "320M";
    };
  }

  private static RandomFileSystem ext(Path image, Random random, Kind kind, List<String> features) {
    List<String> chosen = new ArrayList<>(features);
    chosen.removeIf(_ -> random.nextInt(6) > 0);
    String type = kind.name().toLowerCase(Locale.ROOT);
    String options =
        "mke2fs -q -F -t %s -b %d -I %d -N 8192 -E lazy_itable_init=0,lazy_journal_init=0"
            .formatted(type, 1024 << random.nextInt(3), 128 << random.nextInt(4));
    options += chosen.isEmpty() ? "" : " -O " + String.join(",", chosen);
    boolean journal = kind != Kind.EXT2 && !chosen.contains("^has_journal");
    String data = List.of("ordered", "ordered", "writeback", "journal").get(random.nextInt(4));
    String work = journal && !chosen.contains("inline_data") ? "noatime,data=" + data : "noatime";
    return new RandomFileSystem(image, kind, options, work);
  }

  private static RandomFileSystem xfs(Path image, Random random) {
    String options =
        "mkfs.xfs -q -f -K --unsupported -b size=%d -i size=%d,sparse=%d -n size=%d -m reflink=%d,bigtime=%d"
            .formatted(
                1024 << random.nextInt(3),
                512 << random.nextInt(3),
                random.nextInt(2),
                4096 << random.nextInt(5),
                random.nextInt(2),
                random.nextInt(2));
    return new RandomFileSystem(image, Kind.XFS, options, "noatime");
  }

  private static RandomFileSystem btrfs(Path image, Random random) {
    String options =
        "mkfs.btrfs -q -f -K -n %d -m %s --csum %s -O %sno-holes"
            .formatted(
                4096 << random.nextInt(5),
                random.nextBoolean() ? "dup" : "single",
                List.of("crc32c", "xxhash", "sha256").get(random.nextInt(3)),
                random.nextBoolean() ? "" : "^");
    String work =
        List.of(
                "noatime",
                "compress=zlib",
                "compress-force=lzo",
                "compress-force=zstd",
                "nodatacow")
            .get(random.nextInt(5));
    return new RandomFileSystem(image, Kind.BTRFS, options, work);
  }
}
