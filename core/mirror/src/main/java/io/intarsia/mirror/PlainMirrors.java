package io.intarsia.mirror;

import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.library.backup.DecryptedCopies;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.mirror.MirrorStatus;
import io.intarsia.library.mirror.MirrorStatuses;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Store;
import io.intarsia.store.StoreFile;
import io.intarsia.store.crypt.KeySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The decision that other hosts may read the mirrors of a store that is not encrypted. */
public record PlainMirrors(Path store) {
  private static final String FILE = StoreFile.PLAIN_MIRRORS.names().getFirst();

  /** Records the decision, which does not extend to copies of encrypted data. */
  public void accept() throws IOException {
    new KnownMirrors(store).markMirrored();
    DirectoryOwner.give(Files.write(store.resolve(FILE), new byte[0]));
  }

  /** Whether a new mirror there would lack the decision. The store need not exist yet. */
  public boolean isUndecided(Remote remote) throws IOException {
    try {
      if (!Store.exists(store)) {
        return remote.exposes(remote.path());
      }
      try (Workspace workspace = new Workspace(store, KeySource.NONE)) {
        return isUndecided(workspace, remote);
      }
    } finally {
      remote.disconnect();
    }
  }

  private static boolean isUndecided(Workspace workspace, Remote remote) throws IOException {
    return !workspace.keys().isEncrypted()
        && remote.exposes(remote.path())
        && !isDecided(workspace, remote);
  }

  /** A plain mirror that the store already has on another host counts as the decision. */
  private static boolean isDecided(Workspace workspace, Remote remote) throws IOException {
    if (workspace.store().settings().acceptsDecrypted()
        || Files.exists(workspace.directory().resolve(FILE))) {
      return true;
    }
    for (MirrorStatus status : new MirrorStatuses(workspace).list()) {
      if (remote.exposes(status.destination())) {
        return true;
      }
    }
    return false;
  }

  static void require(Workspace workspace, Remote remote) throws IOException {
    if (isUndecided(workspace, remote)) {
      throw new LibraryException(
          "the store is not encrypted, so the provider of %s could read all of it; use an rclone crypt remote, %s"
              .formatted(remote, DecryptedCopies.REMEDY));
    }
  }
}
