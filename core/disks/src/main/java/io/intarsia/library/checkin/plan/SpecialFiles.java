package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.Inode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Picks out squashfs files and droppable files during a walk. It checks names and sizes first, so
 * that almost no file has to be opened.
 */
final class SpecialFiles {
  /** The minimum size that swapon accepts: ten pages. */
  private static final int MIN_SWAP_BYTES = 40_960;

  /**
   * Every file of this size is checked for a hibernation image, since swapon accepts any name, mode
   * and length. Missing a swap file only costs space, but missing an image loses data.
   */
  private static final int MIN_HIBERNATION_BYTES = 16 << 20;

  private final DiskRegion region;
  private final Set<Junk> wanted;
  private final SquashfsFiles squashfs;
  private final List<JunkFile> junk = new ArrayList<>();

  /** A file that may be dropped; {@code swap} is null for the files of Windows. */
  record JunkFile(
      Junk kind,
      DiskRegion region,
      byte[] path,
      FileSystem fileSystem,
      Inode inode,
      int content,
      @Nullable SwapSpace swap) {
    String where() {
      return region.name() + ":" + new String(path, StandardCharsets.UTF_8);
    }
  }

  /** Looks for the {@code wanted} junk, and passes all names to {@code squashfs}. */
  SpecialFiles(DiskRegion region, Set<Junk> wanted, SquashfsFiles squashfs) {
    this.region = region;
    this.wanted = wanted;
    this.squashfs = squashfs;
  }

  /** Looks at a name, even if its inode was seen before. */
  void entry(Directory directory, byte[] name, long number) {
    squashfs.entry(directory, name, number);
  }

  List<JunkFile> junk() {
    return junk;
  }

  /** Looks at a regular file. */
  void file(FileSystem fs, Directory directory, byte[] name, Inode inode, int content)
      throws IOException {
    if (!wanted.isEmpty()) {
      junk(fs, directory, name, inode, content);
    }
  }

  private void junk(FileSystem fs, Directory directory, byte[] name, Inode inode, int content)
      throws IOException {
    Junk kind = null;
    SwapSpace swap = null;
    if (fs.type().equals("ntfs")) {
      kind = directory.isRoot() ? windows(name) : null;
    } else if (mayBeSwap(name, inode) || inode.size() >= MIN_HIBERNATION_BYTES) {
      try (ByteSource file = fs.open(inode)) {
        swap = SwapSpace.find(file);
      }
      if (swap != null && (swap.kind() == Junk.HIBERNATION || mayBeSwap(name, inode))) {
        kind = swap.kind();
      }
    }
    if (kind != null && wanted.contains(kind)) {
      junk.add(new JunkFile(kind, region, directory.path(name), fs, inode, content, swap));
    }
  }

  private static @Nullable Junk windows(byte[] name) {
    return switch (new String(name, StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT)) {
      case "pagefile.sys", "swapfile.sys" -> Junk.PAGEFILE;
      case "hiberfil.sys" -> Junk.HIBERNATION;
      default -> null;
    };
  }

  /** A possible swap file is readable only by its owner, or has a typical name. */
  private static boolean mayBeSwap(byte[] name, Inode inode) {
    return inode.size() >= MIN_SWAP_BYTES
        && inode.size() % 4096 == 0
        && ((inode.mode() & 0177) == 0
            || new String(name, StandardCharsets.ISO_8859_1).contains("swap"));
  }
}
