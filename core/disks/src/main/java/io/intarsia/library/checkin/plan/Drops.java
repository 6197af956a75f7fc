package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.partition.VolumeMap;
import io.intarsia.library.record.Dropped;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Collects the ranges that may be stored as zeros: swap space, disposable files and free blocks.
 * Free blocks qualify only if the file system was read without problems and its allocation map is
 * consistent with the files found. Ranges shared with another file are kept, and so are places
 * whose {@link Ownership} is in doubt.
 *
 * @param places receives the reason why any data cannot be dropped
 * @param dropped receives what is dropped
 */
record Drops(
    ByteSource disk,
    List<PlacePlan> places,
    Contents contents,
    OwnedRanges owned,
    HiddenRanges hidden,
    List<Dropped> dropped) {
  private static final String FREE_SPACE = "free space";

  /** Hides ranges, or throws with the reason why it cannot. */
  @FunctionalInterface
  private interface Hiding {
    void hide() throws IOException;
  }

  /** Drops what the file systems' allocation maps call free. */
  void freeSpace() throws IOException {
    for (int i = 0; i < places.size(); i++) {
      PlacePlan plan = places.get(i);
      PlacePlan.FilePlan files = plan.files();
      VolumeMap map = plan.place().map();
      if (files != null && map != null) {
        FreeRanges free = new FreeRanges(plan.place(), map, owned, hidden);
        drop(
            i,
            FREE_SPACE,
            plan.place().name(),
            () -> {
              if (plan.problem() != null) {
                throw new MalformedException(
                    plan.place().name(), "parts of the file system could not be read");
              }
              requireOwnership(plan, map);
              files.fileSystem().freeSpace(free);
            });
      }
    }
  }

  /** Drops all pages of a swap area except the first. Data after its last page is kept. */
  void swapSpace(int number, SwapSpace swap) throws IOException {
    Place place = places.get(number).place();
    VolumeMap map = place.map();
    if (map == null) {
      return;
    }
    drop(
        number,
        swap.kind().label(),
        place.name(),
        () -> {
          if (swap.lastPage() == 0) {
            throw new MalformedException(place.name(), "its header has an invalid size");
          }
          requireOwnership(places.get(number), map);
          map.visit(
              swap.pageBytes(),
              swap.lastPage() * swap.pageBytes(),
              (_, at, length) -> hidden.add(at, at + length));
        });
  }

  /** Drops a file's bytes. */
  void file(int number, SpecialFiles.JunkFile file) throws IOException {
    Place place = file.place();
    VolumeMap map = place.map();
    String where = place.name() + ":" + new String(file.path(), StandardCharsets.UTF_8);
    drop(
        number,
        file.kind().label(),
        where,
        () -> {
          if (map == null || contents.isIndirect(file.content())) {
            throw new UnsupportedException(where, "it is not stored as plain disk blocks");
          }
          requireOwnership(places.get(number), map);
          if (owned.hasOverlap(file.content())) {
            throw new MalformedException(where, "it shares blocks with another file");
          }
          contents.visitClaims(
              file.content(),
              (from, at, length) -> {
                long kept = Math.clamp(file.kept() - from, 0, length);
                if (kept < length) {
                  hidden.add(at + kept, at + length);
                }
              });
        });
  }

  private void drop(int number, String what, String where, Hiding hiding) throws IOException {
    int before = hidden.size();
    try {
      hiding.hide();
      long bytes = hidden.dataBytes(disk, before);
      if (bytes > 0) {
        dropped.add(new Dropped(what, where, bytes));
      }
    } catch (MalformedException | UnsupportedException | OutOfRangeException e) {
      hidden.truncate(before);
      places.set(number, places.get(number).withProblem(what + " kept: " + e.getMessage()));
    }
  }

  private void requireOwnership(PlacePlan plan, VolumeMap map) throws IOException {
    new Ownership(disk, places).require(plan, map);
  }
}
