package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.RangeList;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.partition.VolumeMap;
import io.intarsia.library.checkin.plan.Allowances.Kind;
import io.intarsia.library.manifest.ContentList;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Turns the regular files of one file system into contents. Data that reflinks and snapshots share
 * is claimed, counted and read once.
 */
final class FileClaims {
  /** A plain file of this size shares either all of its data with another, or too little. */
  private static final int SMALL_BYTES = 64 << 10;

  /** Bounds the steps to the content that claims a shared byte. */
  private static final int MAX_GENERATIONS = 4096;

  private final FileSystem fs;
  private final DiskRegion region;
  private final @Nullable VolumeMap map;
  private final PlanState state;
  private final DiskContents contents;
  private final Allowances allowances;
  private final int fsNumber;
  private final ExtentIndex index = new ExtentIndex();
  private boolean mayCompare = true;

  FileClaims(FileSystem fs, DiskRegion region, PlanState state, Allowances allowances) {
    this.fs = fs;
    this.region = region;
    this.map = region.map();
    this.state = state;
    this.contents = state.contents();
    this.allowances = allowances;
    this.fsNumber = contents.addFileSystem(fs);
  }

  /**
   * Returns the file's content.
   *
   * @param stored what it shares with its stored version, if that is known
   * @param wantsHash whether to read shared data again for the file's SHA-256, unless it is large
   */
  int claim(PrefetchedInode read, SharedData.@Nullable Stored stored, boolean wantsHash)
      throws IOException {
    int firstClaim = state.claims().size();
    int count = contents.count();
    try {
      return add(read, stored, wantsHash, firstClaim);
    } finally {
      if (contents.count() == count) {
        state.claims().truncate(firstClaim);
      }
    }
  }

  private int add(
      PrefetchedInode read, SharedData.@Nullable Stored stored, boolean wantsHash, int firstClaim)
      throws IOException {
    Inode file = read.inode();
    ExtentClaims claimed = new ExtentClaims(fs.type(), map, region.length(), state);
    read.extents(fs, claimed::add);
    int same =
        claimed.isIndirect() ? ContentOfInode.NONE : contents.sameAs(file.size(), firstClaim);
    if (same != ContentOfInode.NONE) {
      return same;
    }
    FileLayout layout = state.findsSharing() ? layout(read, claimed) : null;
    SharedData.Planned relative = layout == null ? null : findRelative(layout);
    if (relative != null
        && contents.size(relative.original()) == file.size()
        && relative.common().ranges().bytes() == file.size()) {
      return relative.original();
    }
    SharedData shared = dataBytes(stored) > dataBytes(relative) ? stored : relative;
    long ownBytes = claimed.bytes() - dataBytes(shared);
    boolean rereads =
        (wantsHash && file.size() < ContentList.LARGE_BYTES)
            || PlanLimits.isWorthRereading(dataBytes(shared), ownBytes);
    if (shared != null && rereads && allowances.take(Kind.REHASHED, dataBytes(shared))) {
      shared = null;
    }
    // A content with claims must not depend on one that may turn out to be unreadable.
    boolean isIndirect =
        claimed.isIndirect()
            || (shared instanceof SharedData.Planned planned
                && contents.isIndirect(planned.original()));
    require(isIndirect, relative != null, ownBytes, dataBytes(shared));
    if (isIndirect) {
      state.claims().truncate(firstClaim);
    }
    if (shared != null) {
      state.claims().remove(firstClaim, shared.common().ranges());
      state.memory().addCopy(fs.type(), shared.common());
    }
    int content =
        contents.add(fsNumber, file.number(), file.size(), firstClaim, isIndirect, shared);
    contents.names().addContent(read.entry().directory().number(), read.entry().name());
    if (layout != null) {
      index.add(layout, claimed.bytes(), content);
    }
    return content;
  }

  private @Nullable FileLayout layout(PrefetchedInode read, ExtentClaims claimed)
      throws IOException {
    if (!fs.sharesExtents() || (claimed.bytes() <= SMALL_BYTES && !claimed.isIndirect())) {
      return null;
    }
    FileLayout layout = new FileLayout(read.inode().size());
    read.extents(fs, layout::add);
    return layout;
  }

  private SharedData.@Nullable Planned findRelative(FileLayout layout) throws IOException {
    int original = mayCompare ? index.find(layout) : ContentOfInode.NONE;
    if (original == ContentOfInode.NONE
        || contents.sharing().generation(original) == MAX_GENERATIONS) {
      return null;
    }
    FileLayout other = FileLayout.read(fs, fs.inode(contents.inode(original)));
    mayCompare = allowances.take(Kind.METADATA, other.extents() * Allowances.ITEM_BYTES);
    FileLayout.Overlap common = layout.commonWith(other, new RangeList());
    return common.dataBytes() == 0 ? null : new SharedData.Planned(original, common);
  }

  private static long dataBytes(@Nullable SharedData shared) {
    return shared == null ? 0 : shared.common().dataBytes();
  }

  /** Copies have an allowance of their own, so that they cannot displace other files. */
  private void require(boolean isIndirect, boolean isCopy, long ownBytes, long sharedBytes)
      throws MalformedException {
    if (!allowances.take(Kind.SHARED, sharedBytes)
        || (isIndirect && !allowances.take(Kind.DECOMPRESSED, ownBytes))) {
      throw new MalformedException(fs.type(), PlanLimits.TOO_MUCH_DECOMPRESSED);
    }
    boolean fits =
        isIndirect
            || (!isCopy && allowances.take(Kind.CLAIMED, ownBytes))
            || (fs.sharesExtents() && allowances.take(Kind.COPIED, ownBytes));
    if (!fits) {
      throw new MalformedException(fs.type(), PlanLimits.TOO_MUCH_CLAIMED);
    }
  }
}
