package io.intarsia.nbd;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.live.LiveOrigins;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.live.client.ClientFile;
import io.intarsia.live.client.Peer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/** Finds out from a store's client records which of its live images a local process has open. */
public final class ServedLiveImage {
  private ServedLiveImage() {}

  /** Where the servers of a writable store record their clients. */
  public static Path clientDirectory(LibraryServices library) {
    return ClientFile.directory(library.directory());
  }

  /**
   * The live image that a process got when it asked a Unix socket for an export. Null if it got
   * another kind of disk, or if no server of this store has served it.
   */
  public static @Nullable LiveRecord find(
      LibraryServices library, Path socket, String export, long pid) throws IOException {
    Peer peer = Peer.ofLocal(socket, pid);
    if (peer.process().isEmpty()) {
      return null;
    }
    String id =
        new ClientRecords(clientDirectory(library), InstantSource.system(), _ -> {})
            .diskId(new ClientRecords.Key(peer, export));
    LiveOrigins origins = library.liveRecords().origins();
    return origins.images().stream()
        .filter(live -> ClientFile.liveId(origins.of(live)).equals(id))
        .findAny()
        .orElse(null);
  }
}
