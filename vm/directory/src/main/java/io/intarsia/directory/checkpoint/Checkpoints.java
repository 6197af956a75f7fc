package io.intarsia.directory.checkpoint;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Version;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.files.UnusedFiles;
import io.intarsia.directory.names.Contents;
import io.intarsia.directory.names.DirectoryRow;
import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.NodeQueries;
import io.intarsia.directory.names.Slots;
import io.intarsia.directory.names.StoredContent;
import io.intarsia.directory.names.Tree;
import io.intarsia.directory.names.UnusedData;
import io.intarsia.directory.names.UnusedData.UnusedVersion;
import io.intarsia.directory.storing.Cancellation;
import io.intarsia.directory.storing.FileStorer;
import io.intarsia.directory.storing.SpaceGuard;
import io.intarsia.directory.storing.StoredVersions;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.DamagedVersionException;
import io.intarsia.library.progress.Progress;
import io.intarsia.store.error.StoreException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Takes checkpoints. It removes a version only once the newest checkpoint no longer names it, so
 * every prefix of the store's records has a complete checkpoint. Thread-safe.
 */
public record Checkpoints(
    OpenFiles files,
    UnusedFiles unusedFiles,
    FileStorer storer,
    StoredVersions contents,
    StoredVersions checkpoints,
    Cancellation cancellation,
    Path scratch) {

  /** Saves the names and small files, if they have changed. Large files are as last stored. */
  public void take() throws IOException {
    take(_ -> {});
  }

  /** Stores all pending writes first. Returns a message for each file that could not be stored. */
  public List<String> takeComplete() throws IOException {
    Map<Long, String> failures = new LinkedHashMap<>();
    NodeQueries nodes = new NodeQueries(files.names());
    files.flushAttributes();
    for (IoSupplier<List<Node>> query :
        List.<IoSupplier<List<Node>>>of(nodes::large, nodes::extended, nodes::unstored)) {
      for (Node node : query.get()) {
        if (node.links() > 0 && !failures.containsKey(node.id())) {
          tryStore(node, failures);
        }
      }
    }
    take(copy -> {
      for (Node node : new NodeQueries(copy).unstored()) {
        if (!failures.containsKey(node.id())) {
          addLate(node, new Contents(copy), failures);
        }
      }
    });
    return List.copyOf(failures.values());
  }

  private @Nullable StoredContent tryStore(Node node, Map<Long, String> failures)
      throws IOException {
    try {
      return storer.store(node.id());
    } catch (IOException e) {
      if (!FileStorer.isGone(e)) {
        failures.put(node.id(), new Tree(files.names()).path(node.id()) + ": " + e.getMessage());
      }
      return null;
    }
  }

  /** Gives the copy the data of a file that was written while the others were being stored. */
  private void addLate(Node node, Contents copy, Map<Long, String> failures) throws IOException {
    StoredContent content = tryStore(node, failures);
    if (content != null) {
      copy.placeOn(node.id(), content.size(), content, content.size(), 0, 0);
    } else if (files.names().find(node.id()) == null) {
      copy.forget(node);
    } else if (!failures.containsKey(node.id())) {
      copy.place(node.id(), 0, Node.Bytes.NONE, null, 0); // it was emptied
    }
  }

  private void take(IoConsumer<Names> complete) throws IOException {
    try (Closeable _ = storer.exclude()) {
      List<UnusedVersion> unused = new UnusedData(files.names()).versions();
      files.flushAttributes();
      if (files.names().isChanged()) {
        try {
          SpaceGuard.run(files, cancellation, guard -> save(complete, guard));
        } catch (IOException | RuntimeException e) {
          files.names().markChanged();
          throw e;
        }
        removeOlderCheckpoints();
      }
      remove(unused);
    }
  }

  private CheckInResult save(IoConsumer<Names> complete, Progress progress) throws IOException {
    Path database = scratch.resolve("copy.db");
    try (Closeable _ = unusedFiles.hold()) {
      Files.deleteIfExists(database);
      files.names().copyTo(database);
      try (Names copy = Names.open(database)) {
        copy.check(); // damage must not replace a good checkpoint
        copy.prepareChanges();
        for (Node unlinked : new NodeQueries(copy).unlinked()) {
          new Contents(copy).forget(unlinked);
        }
        complete.accept(copy);
      }
      try (Checkpoint previous = Checkpoint.open(checkpoints, scratch)) {
        CheckInResult result = store(database, previous, progress);
        if (result.lost() == 0) {
          return result;
        }
      } catch (StoreException | DamagedVersionException e) {
        DebugLog.retry("the previous checkpoint is damaged", e);
      }
      return store(database, null, progress);
    } finally {
      Files.deleteIfExists(database);
    }
  }

  private CheckInResult store(Path database, @Nullable Checkpoint previous, Progress progress)
      throws IOException {
    int number = checkpoints.nextNumber();
    new DirectoryRow(files.names()).setCheckpoint(number);
    files.names().sync(); // or the database could seem older than the checkpoint
    try (CheckpointDisk disk = new CheckpointDisk(files, previous, scratch.resolve("disk"))) {
      RangeList slots;
      try (Names copy = Names.open(database)) {
        new DirectoryRow(copy).setCheckpoint(number);
        disk.addSmallFiles(copy, progress);
        slots = new Slots(copy).ranges(Checkpoint.SLOT_UNIT_BYTES);
      }
      return checkpoints.store(disk.finish(database, slots), false, null, progress);
    }
  }

  private void removeOlderCheckpoints() throws IOException {
    List<Version> all = checkpoints.all();
    for (Version older : all.subList(0, all.size() - 1)) {
      checkpoints.remove(StoredVersions.number(older));
      new DirectoryRow(files.names())
          .addGarbage(Math.max(UnusedData.MIN_VERSION_BYTES, older.sizes().storedBytes()));
    }
  }

  /** Removes the unused versions, although the checkpoint may name them. For a full disk. */
  public void removeUnusedNow() throws IOException {
    try (Closeable _ = storer.exclude()) {
      remove(new UnusedData(files.names()).versions());
    }
  }

  private void remove(List<UnusedVersion> unused) throws IOException {
    files.names().sync();
    for (UnusedVersion each : unused) {
      cancellation.advance(0);
      if (isRemovable(each)) {
        contents.remove(each.version());
      }
      new UnusedData(files.names()).removeVersion(each);
    }
  }

  /** If the store has lost records, the number may have gone to the data of another file. */
  private boolean isRemovable(UnusedVersion unused) throws IOException {
    for (StoredContent used : files.contents().withVersion(unused.version())) {
      if (contents.find(used.version(), used.manifest()) != null) {
        return false;
      }
    }
    return unused.manifest().isEmpty()
        || contents.find(unused.version(), unused.manifest()) != null;
  }
}
