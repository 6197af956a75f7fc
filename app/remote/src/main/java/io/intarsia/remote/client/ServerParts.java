package io.intarsia.remote.client;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.bytes.work.Budget;
import io.intarsia.library.EditService;
import io.intarsia.library.LibraryServices;
import io.intarsia.remote.protocol.MalformedMessageException;
import io.intarsia.store.chunk.Fingerprint;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fetches either the chunks or the objects of a server's versions in batches, and caches them.
 * Thread-safe.
 */
final class ServerParts {
  private static final int CACHE_BYTES = Budget.scaled(24 << 20);
  private static final int BATCH_BYTES = CACHE_BYTES / 6;

  private final LibraryServices server;
  private final List<String> versions;
  private final boolean areObjects;
  private final RecentlyUsed<Fingerprint, byte[]> cache =
      new RecentlyUsed<>(CACHE_BYTES, bytes -> bytes.length + 128L);

  /** The list of the versions' ids may grow. */
  ServerParts(LibraryServices server, List<String> versions, boolean areObjects) {
    this.server = server;
    this.versions = versions;
    this.areObjects = areObjects;
  }

  byte @Nullable [] cached(Fingerprint name) {
    return cache.known(name);
  }

  boolean lacks(Fingerprint name) {
    return cache.known(name) == null;
  }

  /** If the part has to be fetched, so are those that {@code next} proposes, as far as they fit. */
  byte[] read(Fingerprint name, IoSupplier<List<Fingerprint>> next) throws IOException {
    byte[] part = cache.known(name);
    if (part != null) {
      return part;
    }
    synchronized (this) {
      return cache.get(
          name,
          () -> {
            List<Fingerprint> names =
                Stream.concat(Stream.of(name), next.get().stream())
                    .distinct()
                    .limit(EditService.MAX_PARTS)
                    .toList();
            return Retries.whileBroken(() -> fetch(names));
          });
    }
  }

  /** Returns the first part, and caches the others. */
  private byte[] fetch(List<Fingerprint> names) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    server
        .edits()
        .sendParts(
            List.copyOf(versions),
            names.stream().map(Fingerprint::toHex).toList(),
            areObjects,
            BATCH_BYTES,
            out);
    ByteBuffer reply = ByteBuffer.wrap(out.toByteArray());
    byte[] first = nextPart(reply);
    if (first == null) {
      throw new MalformedMessageException("protocol error: the requested data is missing");
    }
    for (int i = 1; i < names.size() && reply.hasRemaining(); i++) {
      byte[] part = nextPart(reply);
      if (part != null) {
        cache.put(names.get(i), part);
      }
    }
    return first;
  }

  private static byte @Nullable [] nextPart(ByteBuffer reply) throws IOException {
    int length = reply.remaining() < Integer.BYTES ? Integer.MAX_VALUE : reply.getInt();
    if (length > reply.remaining()) {
      throw new MalformedMessageException("protocol error: the requested data is truncated");
    }
    if (length < 0) {
      return null;
    }
    byte[] part = new byte[length];
    reply.get(part);
    return part;
  }
}
