package io.intarsia.directory.checkpoint;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.directory.files.FileBytes;
import io.intarsia.directory.files.FileCut;
import io.intarsia.directory.files.FileSnapshots;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.files.UnusedFiles;
import io.intarsia.directory.names.DirectoryRow;
import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.NodeContents;
import io.intarsia.directory.names.NodeQueries;
import io.intarsia.directory.names.Slots;
import io.intarsia.directory.names.Slots.Slot;
import io.intarsia.directory.names.StoredContent;
import io.intarsia.directory.names.Tree;
import io.intarsia.directory.names.UnusedData;
import io.intarsia.directory.names.UnusedData.UnusedVersion;
import io.intarsia.directory.storing.Cancellation;
import io.intarsia.directory.storing.FileStorer;
import io.intarsia.directory.storing.SpaceGuard;
import io.intarsia.directory.storing.StoredVersions;
import io.intarsia.library.directory.DirectoryDamage;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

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

  private static final String SMALL_FILES =
      "the small files of the live directory: " + SpaceGuard.NoRoomException.REASON;

  /**
   * Saves the names and small files, if they have changed. Large files are as last stored. Returns
   * false if there was room only for the names.
   */
  public boolean take() throws IOException {
    return take(FileCut.NONE, _ -> List.of());
  }

  /** Like {@link #take}, but fails if changed small files were left out. */
  public void takeOrFail() throws IOException {
    if (!take()) {
      throw new IOException("cannot save " + SMALL_FILES);
    }
  }

  /**
   * Stores all pending writes first, those of the open files as of one instant. Returns the files
   * that could not be stored, with the cause.
   */
  public List<String> takeComplete() throws IOException {
    Map<Long, String> failures = new LinkedHashMap<>();
    NodeQueries nodes = new NodeQueries(files.names());
    files.flushAttributes();
    List<Node> inUse = new ArrayList<>();
    storeUnused(nodes.large(), inUse, failures);
    storeUnused(nodes.extended(), inUse, failures);
    storeUnused(nodes.unstored(), inUse, failures);
    boolean isWhole;
    try (Closeable _ = storer.exclude()) { // or a file could be stored again, from a later moment
      FileCut cut = storeOpenFiles(failures);
      for (Node node : inUse) {
        if (!cut.large().containsKey(node.id())) {
          store(node, () -> storer.store(node.id()), failures);
        }
      }
      isWhole = take(cut, copy -> storeLate(copy, failures));
    }
    List<String> all = new ArrayList<>(failures.values());
    if (!isWhole) {
      all.add(SMALL_FILES);
    }
    if (all.isEmpty()) {
      new DirectoryRow(files.names()).setGaps(false);
    }
    return all;
  }

  private void storeUnused(List<Node> nodes, List<Node> inUse, Map<Long, String> failures)
      throws IOException {
    for (Node node : nodes) {
      if (files.users(node.id()) > 0) {
        inUse.add(node);
      } else {
        store(node, () -> storer.store(node.id()), failures);
      }
    }
  }

  private FileCut storeOpenFiles(Map<Long, String> failures) throws IOException {
    List<FileBytes> open = files.openAllInUse();
    try {
      FileCut cut = FileCut.of(open);
      for (FileBytes file : open) {
        FileSnapshots.Cut data = cut.large().get(file.node());
        if (data != null) {
          store(files.names().node(file.node()), () -> storer.store(file, data), failures);
        }
      }
      return cut;
    } finally {
      for (FileBytes file : open) {
        try {
          files.close(file);
        } catch (IOException e) {
          DebugLog.ignored("a file stays open until there is space", e);
        }
      }
    }
  }

  private void store(Node node, IoAction storing, Map<Long, String> failures) throws IOException {
    try {
      if (node.links() > 0 && !failures.containsKey(node.id())) {
        storing.run();
      }
    } catch (IOException e) {
      if (!FileStorer.isGone(e)) {
        failures.put(node.id(), failure(files.names(), node, e));
      }
    }
  }

  private static String failure(Names names, Node node, IOException e) throws IOException {
    return DirectoryDamage.PREFIX + new Tree(names).path(node.id()) + ": " + e.getMessage();
  }

  /** Stores the files that were written while the others were being stored. */
  private List<Slot> storeLate(Names copy, Map<Long, String> failures) throws IOException {
    List<Slot> slots = new ArrayList<>();
    for (Node node : new NodeQueries(copy).unstored()) {
      try {
        if (!failures.containsKey(node.id())) {
          slots.add(storeLate(copy, node));
        }
      } catch (IOException e) {
        failures.put(node.id(), failure(copy, node, e));
      }
    }
    return slots;
  }

  /** A file that has been deleted or replaced since the copy was made still has its host file. */
  private Slot storeLate(Names copy, Node node) throws IOException {
    StoredContent content;
    long maxBytes = Long.MAX_VALUE;
    try {
      content = storer.store(node.id());
    } catch (IOException e) {
      if (!FileStorer.isGone(e)) {
        throw e;
      }
      Node.Bytes bytes = node.bytes();
      boolean isFrozen = bytes.content() != 0;
      maxBytes = isFrozen ? bytes.contentBytes() : maxBytes;
      content =
          storer.storeDeleted(
              node.id(),
              isFrozen
                  ? new NodeContents(copy).content(bytes.content()).written()
                  : bytes.written());
    }
    return content == null
        ? Slot.inDisk(node.id(), 0, 0, 0, Slots.UNKNOWN)
        : Slot.inVersion(node.id(), Math.min(maxBytes, content.size()), content);
  }

  private boolean take(FileCut cut, IoFunction<Names, List<Slot>> storeLate) throws IOException {
    try (Closeable _ = storer.exclude()) {
      UnusedData unused = new UnusedData(files.names());
      List<UnusedVersion> before = unused.versions();
      files.flushAttributes();
      boolean isWhole = !files.names().isChanged();
      if (!isWhole) {
        try (Closeable _ = unusedFiles.hold()) {
          isWhole =
              new CheckpointWriter(files, cut, checkpoints, cancellation, scratch).write(storeLate);
        } finally {
          if (!isWhole) {
            files.names().markChanged();
          }
        }
      }
      Set<Integer> pinned = unused.pinned();
      remove(before.stream().filter(each -> !pinned.contains(each.version())).toList());
      return isWhole;
    }
  }

  /**
   * Removes the unused versions that the checkpoint still names, for a full disk. Returns whether
   * there were any.
   */
  public boolean removeUnusedNow() throws IOException {
    try (Closeable _ = storer.exclude()) {
      List<UnusedVersion> unused =
          new UnusedData(files.names())
              .versions().stream().filter(each -> !each.manifest().isEmpty()).toList();
      if (!unused.isEmpty()) {
        files.names().markChanged();
        remove(unused);
      }
      return !unused.isEmpty();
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
