package io.intarsia.mirror;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Changes a remote. Files appear in it whole or not at all. On a local disk that holds after a
 * power failure too, and each change is durable when its method returns.
 */
final class RemoteWriter {
  private static final int SMALL_TRANSFERS = 16;

  private final Remote remote;
  private final Remote incoming;
  private final LocalDisks disks;
  private final boolean hasLeftovers;
  private boolean hasIncoming;

  /** False at first, because a killed update or a plain copy may have left unsynced files. */
  private boolean isSynced;

  /** How a set of files is uploaded. */
  enum Mode {
    /** Immutable files, in parallel. Those that an interrupted run has sent are skipped. */
    ADD,
    /** In parallel, whatever the remote has. */
    REPLACE,
    /** Each appears only after those that sort before it. */
    IN_ORDER
  }

  /**
   * @param hasLeftovers whether an interrupted upload has left files in {@link Layout#INCOMING}
   */
  RemoteWriter(Remote remote, boolean hasLeftovers) throws IOException {
    this.remote = remote;
    this.incoming = remote.child(Layout.INCOMING);
    this.disks = remote.disks();
    this.hasLeftovers = hasLeftovers;
    this.hasIncoming = hasLeftovers;
  }

  /** Copies files from a local directory. rclone skips those that do not exist. */
  void upload(Path from, List<String> files, Mode mode, Progress progress) throws IOException {
    if (files.isEmpty()) {
      return;
    }
    disks.requireMounted();
    String source = from.toAbsolutePath().toString();
    if (remote.backend().canRename()) {
      if (mode == Mode.ADD && hasLeftovers && !disks.isEmpty()) {
        // After a power failure, the right size and time say nothing about the content.
        incoming.delete(Comparison.of(incoming, from, files, null, Progress.none()).different());
      }
      hasIncoming = true;
      List<String> staging = options(mode == Mode.ADD ? mode : Mode.REPLACE);
      remote.transfer("copy", staging, files, progress, source, incoming.path());
      sync();
      rename(files, mode == Mode.ADD ? Mode.REPLACE : mode);
    } else {
      remote.transfer("copy", options(mode), files, progress, source, remote.path());
    }
    sync();
  }

  private List<String> options(Mode mode) throws IOException {
    List<String> options = new ArrayList<>();
    if (mode != Mode.ADD) {
      options.add("--ignore-times");
      options.addAll(
          mode == Mode.IN_ORDER
              ? List.of("--check-first", "--order-by=name", "--transfers=1")
              : remote.moreTransfers(SMALL_TRANSFERS));
    }
    return options;
  }

  /**
   * Works folder by folder, because rclone refuses to move files into an ancestor of their source.
   */
  private void rename(List<String> files, Mode mode) throws IOException {
    List<String> options = options(mode);
    if (remote.backend().isDirectory()) {
      options.add("--no-check-dest"); // or rclone deletes a file before it moves another onto it
    }
    Map<String, List<String>> folders = new TreeMap<>();
    for (String file : files) {
      String[] parts = file.split("/", 2);
      if (parts.length == 1) {
        remote.move(options, incoming.at(file), remote.at(file));
      } else {
        folders.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(parts[1]);
      }
    }
    for (Map.Entry<String, List<String>> folder : folders.entrySet()) {
      String from = incoming.at(folder.getKey());
      String to = remote.at(folder.getKey());
      remote.transfer("move", options, folder.getValue(), Progress.none(), from, to);
    }
  }

  /** rclone reports success even if its configuration made it skip files. */
  void requireArrived(Map<String, Long> sizes) throws IOException {
    // A restore relies on the listing. Only that of a server or bucket may lag behind the uploads.
    boolean mayLag = disks.isEmpty();
    Map<String, Long> listed =
        sizes.size() > (mayLag ? Remote.MAX_LOOKUPS : 0)
            ? remote.list(MirrorRestore.MAX_DEPTH)
            : Map.of();
    List<String> unlisted =
        Layout.select(
            sizes.keySet(), file -> !sizes.getOrDefault(file, 0L).equals(listed.get(file)));
    for (int at = 0; at < unlisted.size(); at += Remote.MAX_LOOKUPS) {
      List<String> some = unlisted.subList(at, Math.min(unlisted.size(), at + Remote.MAX_LOOKUPS));
      Map<String, Long> found = mayLag ? remote.lookUp(some) : Map.of();
      for (String file : some) {
        if (!sizes.getOrDefault(file, 0L).equals(found.get(file))) {
          throw new LibraryException(
              "%s did not arrive in %s, or rclone does not list it; check rclone's configuration"
                  .formatted(file, remote));
        }
      }
    }
  }

  void delete(List<String> files) throws IOException {
    if (!files.isEmpty()) {
      if (!isSynced) {
        sync();
      }
      remote.delete(files);
      sync();
    }
  }

  /** Deletes some of the files that interrupted uploads have left. */
  void deleteLeftovers(Predicate<String> test) throws IOException {
    if (hasLeftovers) {
      incoming.delete(Layout.select(incoming.list(MirrorState.DEPTH).keySet(), test));
    }
  }

  /** Deletes what remains of the uploads, and leaves a mirror that is durable as a whole. */
  void finish() throws IOException {
    if (hasIncoming) {
      incoming.purge();
    }
    sync();
  }

  private void sync() throws IOException {
    disks.sync();
    isSynced = true;
  }
}
