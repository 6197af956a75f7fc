package io.intarsia.mirror;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.mirror.RemoteSession.Existing;
import io.intarsia.mirror.RemoteSession.Pace;
import io.intarsia.mirror.RemoteSession.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Changes a remote for as long as a {@link Claim} holds. Files appear in it whole or not at all. On
 * a local disk that holds after a power failure too, and each change is durable when its method
 * returns.
 */
final class RemoteWriter {
  private static final int LARGE_TRANSFERS = 4;
  private static final int SMALL_TRANSFERS = 16;

  /** Bounds what an interruption wastes on an object store, where each file costs requests. */
  private static final int MAX_STAGED_OBJECTS = 1000;

  /** Linux writes cached data back within 35 seconds, and commits its journal within five more. */
  private static final Duration WRITE_BACK = Duration.ofSeconds(45);

  private final Remote remote;
  private final Remote incoming;
  private final Remote staging;
  private final Snapshot snapshot;
  private final Claim claim;
  private final LocalDisks disks;
  private final Progress notes;
  private final List<String> leftovers;
  private final List<String> earlierPacks;
  private @Nullable Boolean canMove;

  /** False at first, because a killed update or a plain copy may have left unsynced files. */
  private boolean isSynced;

  private boolean hasAwaitedWriteBack;

  /** How a set of files is put in place. In order, each appears after those that sort before it. */
  enum Mode {
    ADD,
    ADD_IN_ORDER,
    REPLACE,
    REPLACE_IN_ORDER
  }

  RemoteWriter(MirrorState before, Claim claim, Progress notes) throws IOException {
    this.remote = before.remote();
    this.incoming = remote.child(Layout.INCOMING);
    this.staging = incoming.child(claim.folder());
    this.snapshot = before.snapshot();
    this.claim = claim;
    this.disks = remote.disks();
    this.notes = notes;
    this.leftovers = leftovers(before);
    this.earlierPacks = Layout.select(snapshot.packs().keySet(), before::has);
  }

  /** The folders of {@link Layout#INCOMING} in which interrupted uploads have left data. */
  private static List<String> leftovers(MirrorState mirror) {
    return Layout.select(Layout.DATA_FOLDERS, each -> mirror.has(Layout.INCOMING + "/" + each));
  }

  /** The remains of an upload that filled the destination may leave no room even for a claim. */
  static void deleteFreedLeftovers(MirrorState mirror) throws IOException {
    if (!leftovers(mirror).isEmpty() && mirror.snapshot().hasAllPacks()) {
      Remote incoming = mirror.remote().child(Layout.INCOMING);
      incoming.delete(mirror.snapshot().freed(incoming.list(MirrorState.DEPTH).keySet()));
    }
  }

  /**
   * Adds packs and parity, except those that an interrupted run has sent. They do no harm if they
   * arrive after the claim is lost, because nothing refers to them.
   */
  void addData(Path from, List<String> files, Progress progress) throws IOException {
    if (files.isEmpty()) {
      return;
    }
    if (remote.backend().canRename()) {
      if (!leftovers.isEmpty() && !disks.isEmpty()) {
        // After a power failure, the right size and time say nothing about the content.
        incoming.delete(Comparison.of(incoming, from, files, null, Progress.none()).different());
      }
      copy(
          from,
          files,
          Existing.KEEP_IF_SAME,
          remote.transfers(LARGE_TRANSFERS),
          incoming,
          progress);
      claim.require();
      move(incoming, files, Mode.ADD, remote);
    } else {
      claim.require();
      copy(from, files, Existing.KEEP_IF_SAME, remote.transfers(LARGE_TRANSFERS), remote, progress);
    }
  }

  /** Copies files from a local directory, except those that do not exist. */
  void upload(Path from, List<String> files, Mode mode, Progress progress) throws IOException {
    int batch = remote.backend().canRename() ? files.size() : MAX_STAGED_OBJECTS;
    for (int at = 0; at < files.size(); at += batch) {
      publish(from, files.subList(at, Math.min(files.size(), at + batch)), mode, remote, progress);
    }
  }

  /** If the claim holds after the files are staged, the update that takes it will find them. */
  private void publish(Path from, List<String> files, Mode mode, Remote to, Progress progress)
      throws IOException {
    if (canMove()) {
      copy(from, files, replacing(), pace(Mode.REPLACE), staging, progress);
      claim.require();
      move(staging, files, mode, to);
    } else {
      claim.require();
      copy(from, files, replacing(), pace(mode), to, progress);
    }
  }

  private boolean canMove() throws IOException {
    if (canMove == null) {
      canMove = remote.backend().canRename() || canCopyAndDelete();
    }
    return canMove;
  }

  /** Tries it on a harmless file, because a service may take the request for an empty upload. */
  private boolean canCopyAndDelete() throws IOException {
    try {
      claim.requireDeletable();
      Task copy =
          (requests, file) -> {
            if (!requests.copy(incoming.at(file), staging.at(file), Existing.REPLACE)) {
              throw new LibraryException("the copy did not arrive");
            }
          };
      remote.require("write to", remote.tryOnce("write to", claim.file(), copy));
      claim.tryDelete(List.of(claim.folder() + "/" + claim.file()));
      claim.requireDeletable();
      return true;
    } catch (LibraryException e) {
      claim.require();
      notes.note(
          "cannot move files within the mirror, so they are uploaded directly, which is unsafe if another host updates it too (%s)"
              .formatted(e.getMessage()));
      return false;
    }
  }

  private void copy(
      Path from, List<String> files, Existing existing, Pace pace, Remote to, Progress progress)
      throws IOException {
    disks.requireMounted();
    to.upload(from, files.stream().sorted().toList(), existing, pace, progress);
    sync();
  }

  private Pace pace(Mode mode) throws IOException {
    return mode == Mode.ADD_IN_ORDER || mode == Mode.REPLACE_IN_ORDER
        ? Pace.IN_ORDER
        : remote.transfers(SMALL_TRANSFERS);
  }

  private Existing replacing() throws IOException {
    Backend backend = remote.backend();
    return backend.isDirectory() || (backend.isBucket() && !backend.canRename())
        ? Existing.OVERWRITE
        : Existing.REPLACE;
  }

  private void move(Remote from, List<String> files, Mode mode, Remote to) throws IOException {
    boolean keeps = remote.backend().canRename() && (mode == Mode.ADD || mode == Mode.ADD_IN_ORDER);
    Set<String> missing =
        from.move(
            files.stream().sorted().toList(), to, keeps ? Existing.KEEP : replacing(), pace(mode));
    // The files in folders are confirmed later. Another update may have moved a pack for us.
    for (String file : missing) {
      if (!file.contains("/")) {
        throw remote.failure("write to", Map.of(file, "the staged file is gone"));
      }
    }
    sync();
  }

  /** rclone reports success even if its configuration made it skip files. */
  void requireArrived(Map<String, Long> sizes) throws IOException {
    // A restore relies on the listing. Only that of a server or bucket may lag behind the uploads.
    boolean mayLag = disks.isEmpty();
    boolean looksUpRecords =
        snapshot.areFewRecords(Layout.select(sizes.keySet(), Layout::isRecordOrCopy).size());
    Map<String, Long> listed = Map.of();
    if (sizes.size() > (mayLag ? Remote.MAX_LOOKUPS : 0)) {
      listed =
          looksUpRecords
              ? remote.listWithoutRecords(MirrorRestore.MAX_DEPTH)
              : remote.list(MirrorRestore.MAX_DEPTH);
      requireEarlierPacks(listed.keySet());
    }
    List<String> unlisted = withOtherSize(sizes, listed);
    for (int at = 0; at < unlisted.size(); at += Remote.MAX_LOOKUPS) {
      List<String> some = unlisted.subList(at, Math.min(unlisted.size(), at + Remote.MAX_LOOKUPS));
      Map<String, Long> found =
          remote.lookUp(
              Layout.select(
                  some, file -> mayLag || (looksUpRecords && Layout.isRecordOrCopy(file))));
      for (String file : some) {
        if (!sizes.getOrDefault(file, 0L).equals(found.get(file))) {
          throw new LibraryException(
              "%s did not arrive in %s, or rclone does not list it; check rclone's configuration"
                  .formatted(file, remote));
        }
      }
    }
  }

  private void requireEarlierPacks(Set<String> listed) throws IOException {
    List<String> unlisted =
        earlierPacks.stream().filter(pack -> !listed.contains(pack)).limit(1).toList();
    if (!unlisted.isEmpty() && remote.lookUp(unlisted).isEmpty()) {
      throw new Claim.LostException(
          "%s disappeared from %s during the update; run the command again to replace it"
              .formatted(unlisted.getFirst(), remote));
    }
  }

  private static List<String> withOtherSize(Map<String, Long> sizes, Map<String, Long> found) {
    return Layout.select(
        sizes.keySet(), file -> !sizes.getOrDefault(file, 0L).equals(found.get(file)));
  }

  /**
   * rclone cannot make a file server sync, so this waits until the server has done so by itself,
   * and then checks that it has lost none of the uploads meanwhile.
   */
  void awaitWriteBack(Map<String, Long> uploads) throws IOException {
    Backend backend = remote.backend();
    if (disks.isEmpty() && !backend.isDirectory() && !backend.isBucket()) {
      notes.begin("waiting for the server's disk", -1);
      try {
        remote.pause(WRITE_BACK);
      } finally {
        notes.end();
      }
      claim.require();
      requireArrived(uploads);
    }
    hasAwaitedWriteBack = true;
  }

  void delete(List<String> files) throws IOException {
    if (!files.isEmpty()) {
      if (!hasAwaitedWriteBack) {
        awaitWriteBack(Map.of()); // an interrupted update may just have uploaded the replacements
      }
      claim.requireDeletable();
      if (!isSynced) {
        sync();
      }
      Deletion deletion = Deletion.of(claim.deletionFile(), snapshot, files);
      if (!deletion.files().isEmpty()) {
        deletion.write(snapshot.directory());
        publish(
            snapshot.directory(),
            List.of(deletion.name()),
            Mode.REPLACE,
            incoming,
            Progress.none());
      }
      claim.require();
      remote.delete(files);
      sync();
    }
  }

  /**
   * Deletes what remains of the uploads, and leaves a mirror that is durable as a whole.
   *
   * @param settled the announcements of other updates that can go too
   */
  void finish(List<String> settled) throws IOException {
    for (String folder : leftovers) {
      claim.require();
      incoming.child(folder).purge(); // chunker does not list the parts of an unfinished file
    }
    claim.finish(settled);
    sync();
  }

  private void sync() throws IOException {
    disks.sync();
    isSynced = true;
  }
}
