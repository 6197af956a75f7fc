package io.intarsia.library.compare;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.PlaceEntry;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.StoredDisk;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.UnreadPlace;
import io.intarsia.library.view.UnreadPlaces;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.ChunkReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Compares the bytes of the places that have no file listing in either of two versions.
 *
 * @param same the names of those with equal bytes
 * @param different the names of those with other bytes
 */
public record UnreadComparison(List<String> same, List<String> different) {
  private record Extent(int disk, long offset, long length) {}

  public static UnreadComparison of(Workspace workspace, ImageReference a, ImageReference b)
      throws IOException {
    return of(
        workspace,
        StoredImage.of(workspace.objects(), VersionFinder.version(workspace, a).manifest()),
        StoredImage.of(workspace.objects(), VersionFinder.version(workspace, b).manifest()));
  }

  private static UnreadComparison of(Workspace workspace, StoredImage a, StoredImage b)
      throws IOException {
    UnreadComparison result = new UnreadComparison(new ArrayList<>(), new ArrayList<>());
    for (UnreadPlace unread : new UnreadPlaces(workspace.objects(), a).find()) {
      StoredPlace left = a.place(unread.name());
      StoredPlace right = b.place(unread.name());
      if (left != null && right != null && right.fileSystem() == null) {
        List<Extent> ours = extents(left);
        List<Extent> theirs = extents(right);
        if (!ours.isEmpty() && !theirs.isEmpty()) {
          boolean isSame = ours.size() == theirs.size();
          for (int i = 0; isSame && i < ours.size(); i++) {
            isSame = isSame(workspace, a, ours.get(i), b, theirs.get(i));
          }
          (isSame ? result.same : result.different).add(unread.name());
        }
      }
    }
    return result;
  }

  /** Empty for a place inside a file. */
  private static List<Extent> extents(StoredPlace place) {
    Long offset = place.offset();
    if (offset != null) {
      return List.of(new Extent(place.disk(), offset, place.length()));
    }
    List<Extent> all = new ArrayList<>();
    for (PlaceEntry.Segment segment : place.segments()) {
      for (PlaceEntry.Area area : segment.areas()) {
        all.add(new Extent(area.disk(), area.offset(), segment.length() / segment.areas().size()));
      }
    }
    return all;
  }

  /** Reads only the segments whose fingerprints differ, and only up to the first difference. */
  private static boolean isSame(
      Workspace workspace, StoredImage a, Extent ours, StoredImage b, Extent theirs)
      throws IOException {
    StoredDisk leftDisk = a.disk("the first version", ours.disk);
    StoredDisk rightDisk = b.disk("the second version", theirs.disk);
    BlockMap leftMap = leftDisk.manifest().blockMap(workspace.objects());
    BlockMap rightMap = rightDisk.manifest().blockMap(workspace.objects());
    // A partition may extend beyond the end of a truncated disk.
    long length = Math.min(ours.length, leftMap.diskSize() - ours.offset);
    if (length != Math.min(theirs.length, rightMap.diskSize() - theirs.offset)) {
      return false;
    }
    ChunkReader reader = workspace.store().reader();
    try (ByteSource left = leftDisk.open("the first version", reader);
        ByteSource right = rightDisk.open("the second version", reader)) {
      long done = 0;
      while (done < length) {
        long offset = ours.offset + done;
        int count =
            (int) Math.min(length - done, BlockMap.SEGMENT_BYTES - offset % BlockMap.SEGMENT_BYTES);
        boolean isShared =
            ours.offset == theirs.offset
                && Objects.equals(leftMap.segmentAt(offset), rightMap.segmentAt(offset));
        if (!isShared
            && !Arrays.equals(left.read(offset, count), right.read(theirs.offset + done, count))) {
          return false;
        }
        done += count;
      }
    }
    return true;
  }
}
