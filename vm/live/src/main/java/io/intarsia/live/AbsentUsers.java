package io.intarsia.live;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.live.LiveOrigins;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.live.client.ClientFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The VMs that use this host's live images without having them open. After a server's restart, QEMU
 * reconnects only at a disk's next request. Reads the records at most once. Not thread-safe.
 */
final class AbsentUsers {
  private final LibraryServices library;
  private @Nullable List<ClientFile> clients;
  private @Nullable LiveOrigins origins;

  AbsentUsers(LibraryServices library) {
    this.library = library;
  }

  /** Describes a user; null if there is none. */
  @Nullable String of(LiveRecord live) throws IOException {
    if (!live.isHere()) {
      return null;
    }
    try {
      WriterHost writer = live.home() == null ? null : WriterHost.read(library, live.id());
      if (writer != null) {
        return "a client on host " + writer.name();
      }
      ClientFile client = client(live);
      return client == null ? null : client.peer().description() + ", which may reconnect";
    } catch (AccessDeniedException e) {
      DebugLog.ignored("this user cannot see the clients of live images", e);
      return null;
    }
  }

  /** Throws {@link LibraryException} if the live image has a user. */
  void requireNone(LiveRecord live, String advice) throws IOException {
    String user = of(live);
    if (user == null) {
      return;
    }
    ClientFile client = client(live);
    throw new LibraryException(
        "the live image '%s' is in use by %s; %s%s"
            .formatted(
                live.name(),
                user,
                advice,
                client != null && client.peer().process().isEmpty()
                    ? ". If that client has ended, delete " + client.file()
                    : ""));
  }

  private @Nullable ClientFile client(LiveRecord live) throws IOException {
    if (clients == null) {
      clients =
          ClientFile.ofLiveImages(
              ClientFile.directory(library.directory()), System.currentTimeMillis());
    }
    for (ClientFile client : clients) {
      if (origins == null) {
        origins = library.liveRecords().origins();
      }
      if (client.uses(origins.of(live))) {
        return client;
      }
    }
    return null;
  }
}
