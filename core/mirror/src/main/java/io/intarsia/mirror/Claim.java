package io.intarsia.mirror;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.mirror.RemoteSession.Existing;
import io.intarsia.mirror.RemoteSession.Pace;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An update's right to change a mirror. The latest update takes it without waiting, and deletes
 * what the others have staged, so that they have nothing left to move into place. See
 * docs/internals/formats/mirror.md. Paths are relative to {@link Layout#INCOMING}.
 */
final class Claim implements Closeable {
  private static final String PREFIX = "update-";
  private static final String SUFFIX = ".claim";
  private static final Pattern STAGED = Pattern.compile(PREFIX + "[0-9a-f-]+/.*");

  /** Replaces a claim that cannot be deleted. Its size identifies it. */
  private static final String CANCELED = "\n";

  private final Remote remote;
  private final Remote incoming;
  private final Path scratch;
  private final String name = PREFIX + UUID.randomUUID();
  private final String file = name + SUFFIX;
  private List<String> canceled = List.of();
  private boolean isHeld;
  private @Nullable LibraryException refusedDeletion;

  /** Another update has taken the mirror, or it has disappeared, so its contents are unknown. */
  static final class LostException extends LibraryException {
    private static final long serialVersionUID = 1L;

    LostException(String message) {
      super(message);
    }

    static LostException takenOver(Remote remote) {
      return new LostException(
          "another store began to update %s, so this update was stopped; make sure that only one host mirrors there, and run the command again"
              .formatted(remote));
    }
  }

  /**
   * @param scratch a local directory that the caller deletes
   */
  Claim(Remote remote, Path scratch) {
    this.remote = remote;
    this.incoming = remote.child(Layout.INCOMING);
    this.scratch = scratch;
  }

  String file() {
    return file;
  }

  /** The folder for this update's staged files. */
  String folder() {
    return name;
  }

  /** The file in which this update announces a deletion. */
  String deletionFile() {
    return name + Deletion.SUFFIX;
  }

  /**
   * Stops all other updates. Only what is read from the mirror afterwards is reliable.
   *
   * @return the deletions that they have begun, which cannot be stopped
   */
  List<Deletion> take() throws IOException {
    remote.disks().requireMounted();
    remote.refresh();
    write(List.of(file), name + "\n"); // some services reject empty files
    isHeld = true;
    Map<String, Long> sizes = incoming.list(1);
    List<String> others = Layout.select(sizes.keySet(), this::isOfAnotherUpdate);
    if (others.isEmpty()) {
      return List.of();
    }
    canceled = Layout.select(others, each -> each.endsWith(SUFFIX) && !isValidClaim(each, sizes));
    List<String> claims = Layout.select(others, each -> isValidClaim(each, sizes));
    if (!tryDelete(claims)) {
      write(claims, CANCELED);
    }
    // The trial copy of a claim is never moved into place.
    revoke(Layout.select(listWhileHeld(), path -> isStaged(path) && !path.endsWith(SUFFIX)));
    List<String> announced = Layout.select(incoming.list(1).keySet(), Deletion::isAnnouncement);
    incoming.reader().download(announced, scratch, 1, Progress.none());
    return Deletion.read(scratch, announced);
  }

  private void write(List<String> files, String text) throws IOException {
    for (String each : files) {
      Files.writeString(scratch.resolve(each), text);
    }
    incoming.upload(scratch, files, Existing.REPLACE, remote.transfers(4), Progress.none());
  }

  /** Returns false if an object store refuses deletions. Backups can still be added to it. */
  boolean tryDelete(List<String> files) throws IOException {
    if (refusedDeletion == null) {
      try {
        incoming.delete(files);
      } catch (LibraryException e) {
        if (remote.backend().canRename()) {
          throw e;
        }
        refusedDeletion = e;
      }
    }
    return refusedDeletion == null;
  }

  /** Throws the error for which {@link #tryDelete} returned false, if any. */
  void requireDeletable() throws LibraryException {
    if (refusedDeletion != null) {
      throw refusedDeletion;
    }
  }

  private static boolean isValidClaim(String path, Map<String, Long> sizes) {
    Long size = sizes.get(path);
    return path.endsWith(SUFFIX) && size != null && size != CANCELED.length();
  }

  private static boolean isStaged(String path) {
    return STAGED.matcher(path).matches();
  }

  private boolean isOfAnotherUpdate(String path) {
    return path.startsWith(PREFIX) && !path.startsWith(name);
  }

  /** The staged files of a later update are not among these, since it takes the claim first. */
  private Set<String> listWhileHeld() throws IOException {
    Set<String> listed = incoming.list(MirrorRestore.MAX_DEPTH).keySet();
    require();
    return Set.copyOf(Layout.select(listed, path -> !path.endsWith("/")));
  }

  /** Records go first, from the last one, so that an update that is moving them leaves no gap. */
  private void revoke(List<String> staged) throws IOException {
    Predicate<String> isRecord = path -> Layout.isRecord(path.split("/", 2)[1]);
    incoming.delete(Layout.select(staged, isRecord).reversed(), Pace.IN_ORDER);
    incoming.delete(Layout.select(staged, isRecord.negate()));
  }

  /** Throws if another update has taken the mirror, or if it has disappeared. */
  void require() throws IOException {
    remote.disks().requireMounted();
    if (!isValidClaim(file, incoming.lookUp(List.of(file)))) {
      throw isMirrorGone()
          ? new LostException(
              "the mirror in %s disappeared during the update; check whether it was moved, deleted or unmounted"
                  .formatted(remote))
          : LostException.takenOver(remote);
    }
  }

  /** A new mirror has a claim before it has a header. */
  private boolean isMirrorGone() throws IOException {
    return incoming.list(1).keySet().stream().noneMatch(this::isOfAnotherUpdate)
        && remote.lookUp(Layout.HEADERS).isEmpty();
  }

  /** Returns the loss of the claim if that explains a failure, and otherwise the failure. */
  LibraryException explain(LibraryException failure) {
    try {
      if (isHeld) {
        require();
      }
    } catch (LostException lost) {
      lost.addSuppressed(failure);
      return lost;
    } catch (IOException e) {
      failure.addSuppressed(e);
      isHeld = false; // do not wait for an unreachable remote a third time
    }
    return failure;
  }

  /**
   * Confirms that the claim was never lost, and deletes it with all that uploads have left.
   *
   * @param settled the announcements of other updates that can go too
   */
  void finish(List<String> settled) throws IOException {
    List<String> remains = new ArrayList<>(List.of(file, deletionFile()));
    remains.addAll(settled);
    remains.addAll(canceled);
    remains.addAll(
        Layout.select(listWhileHeld(), path -> !path.startsWith(PREFIX) || isStaged(path)));
    tryDelete(remains);
    isHeld = false;
    if (!remote.backend().isBucket()) {
      incoming.removeEmptyDirectories();
    }
  }

  /** Gives up the claim of a failed update, if the remote allows that. */
  @Override
  public void close() {
    if (isHeld) {
      try {
        tryDelete(List.of(file, deletionFile()));
      } catch (IOException e) {
        DebugLog.ignored("cannot give up the claim on a mirror", e);
      }
    }
  }
}
