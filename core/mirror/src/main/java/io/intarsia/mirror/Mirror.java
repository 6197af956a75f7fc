package io.intarsia.mirror;

import io.intarsia.bytes.DirectoryOwner;
import io.intarsia.bytes.FileTrees;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Store;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Brings a mirror up to date, while other commands use the store.
 *
 * @param mayStartAgain whether to start a new mirror where an earlier one has vanished
 */
public record Mirror(Workspace workspace, Remote remote, boolean mayStartAgain, Progress progress) {
  private static final int MAX_ATTEMPTS = 3;

  public MirrorResult update() throws IOException {
    workspace.requireWritable();
    Path scratch = workspace.directory().resolve("tmp/mirroring");
    Path lock = workspace.directory().resolve("locks/mirror");
    try (FileChannel held =
        FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (held.tryLock() == null) {
        throw new LibraryException("another 'intarsia mirror' is running on this store");
      }
      try {
        return update(scratch);
      } finally {
        FileTrees.delete(scratch);
      }
    } catch (DamagedException e) {
      throw MirrorUpdate.needsRepair(String.valueOf(e.getMessage()));
    }
  }

  private MirrorResult update(Path scratch) throws IOException {
    if (Files.exists(workspace.directory().resolve("directory"))) {
      progress.note("the live directory is not mirrored; see docs/guides/mirror.md");
    }
    for (int attempt = 1; ; attempt++) {
      FileTrees.delete(scratch);
      DirectoryOwner.createDirectories(scratch.resolve("theirs"));
      Store store = workspace.store();
      store.requireIntact();
      Snapshot snapshot = Snapshot.take(store, scratch.resolve("own"));
      MirrorState before = MirrorState.read(remote, scratch.resolve("theirs"));
      before.requireAncestorOf(store, snapshot);
      KnownMirrors known = new KnownMirrors(workspace.directory());
      if (before.hasHeader()) {
        known.add(remote.path());
      } else if (known.contains(remote.path()) && !mayStartAgain) {
        throw new LibraryException(
            "the mirror in %s is gone; check that its disk is mounted. To start a new mirror there, run 'intarsia --store %s mirror --new %1$s'"
                .formatted(remote, workspace.directory()));
      } else if (remote.sharesFileSystemWith(workspace.directory())) {
        progress.note(
            "the new mirror %s is on the store's own file system, so one disk failure loses both; is its disk mounted, or did you mean an rclone remote, as in NAME:PATH?"
                .formatted(remote));
      }
      try {
        MirrorResult result = new MirrorUpdate(workspace, snapshot, before, progress).run();
        known.add(remote.path());
        return result;
      } catch (MirrorUpdate.PackReplacedException e) {
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
        progress.note(e.getMessage() + "; starting again");
        store.parts().coordination().lock(Coordination.Lock.GC).close(); // awaits re-encryption
        workspace.reopenStore();
      }
    }
  }
}
