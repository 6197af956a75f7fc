package io.intarsia.directory.checkpoint;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Version;
import io.intarsia.directory.files.FileCut;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.names.DirectoryRow;
import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.NodeContents;
import io.intarsia.directory.names.NodeQueries;
import io.intarsia.directory.names.Slots;
import io.intarsia.directory.names.Slots.Slot;
import io.intarsia.directory.names.UnusedData;
import io.intarsia.directory.storing.Cancellation;
import io.intarsia.directory.storing.SpaceGuard;
import io.intarsia.directory.storing.StoredVersions;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.DamagedVersionException;
import io.intarsia.library.progress.Progress;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stores one checkpoint. The caller keeps others from adding versions or deleting host files. */
record CheckpointWriter(
    OpenFiles files,
    FileCut cut,
    StoredVersions checkpoints,
    Cancellation cancellation,
    Path scratch) {
  private Path database() {
    return scratch.resolve("copy.db");
  }

  /**
   * Returns false if there was room only for the names, so that changed small files keep their
   * earlier data.
   *
   * @param storeLate stores the large files of the copy that are not stored yet, if that is wanted
   */
  boolean write(IoFunction<Names, List<Slot>> storeLate) throws IOException {
    try {
      Files.deleteIfExists(database());
      files.names().copyTo(database());
      List<Slot> late;
      try (Names copy = Names.open(database())) {
        copy.check(); // damage must not replace a good checkpoint
        for (Node unlinked : new NodeQueries(copy).unlinked()) {
          new NodeContents(copy).forget(unlinked);
        }
        late = storeLate.apply(copy);
      }
      boolean isWhole = true;
      try {
        SpaceGuard.run(files, cancellation, guard -> store(late, true, guard));
      } catch (SpaceGuard.NoRoomException e) {
        SpaceGuard.run(files, cancellation, guard -> store(late, false, guard));
        isWhole = false;
      }
      try (Names copy = Names.open(database())) {
        new UnusedData(files.names()).setPinned(new Slots(copy).versions());
      }
      removeOlder();
      return isWhole;
    } finally {
      Files.deleteIfExists(database());
    }
  }

  private CheckInResult store(List<Slot> late, boolean withSmallFiles, Progress progress)
      throws IOException {
    try (DirectoryCheckpoint previous = DirectoryCheckpoint.open(checkpoints, scratch)) {
      CheckInResult result = store(previous, late, withSmallFiles, progress);
      if (result.lost() == 0) {
        return result;
      }
    } catch (DamagedException | MissingChunkException | DamagedVersionException e) {
      DebugLog.retry("the previous checkpoint is damaged", e);
    }
    return store(null, late, true, progress);
  }

  private CheckInResult store(
      @Nullable DirectoryCheckpoint previous,
      List<Slot> late,
      boolean withSmallFiles,
      Progress progress)
      throws IOException {
    int number = checkpoints.nextNumber();
    new DirectoryRow(files.names()).setCheckpoint(number);
    files.names().sync(); // or the database could seem older than the checkpoint
    try (CheckpointDisk disk = new CheckpointDisk(files, cut, previous, scratch.resolve("disk"))) {
      RangeList slots;
      try (Names copy = Names.open(database())) {
        new DirectoryRow(copy).setCheckpoint(number);
        disk.addSlots(copy, late, withSmallFiles ? progress : null);
        slots = new Slots(copy).ranges(DirectoryCheckpoint.SLOT_UNIT_BYTES);
      }
      return checkpoints.store(disk.finish(database(), slots), 0, null, progress);
    }
  }

  private void removeOlder() throws IOException {
    List<Version> all = checkpoints.all();
    for (Version older : all.subList(0, all.size() - 1)) {
      checkpoints.remove(StoredVersions.number(older));
      new DirectoryRow(files.names())
          .addGarbage(Math.max(UnusedData.MIN_VERSION_BYTES, older.sizes().storedBytes()));
    }
  }
}
