package io.intarsia.library.view;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.ForwardingSource;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Version;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.workspace.ManifestHistory;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;

/**
 * A disk of a mirror, which stays readable if its version is reindexed. The mirrored store does not
 * know its readers, so it frees the old manifest. A read that then fails continues with the new
 * manifest, which describes the same bytes. Thread-safe.
 */
public final class MirrorDisk extends ForwardingSource {
  private final Workspace template;
  private final int number;

  /** The last is current. The others stay open, because other threads may be reading them. */
  private final Deque<Opened> opened = new ConcurrentLinkedDeque<>();

  private boolean isClosed;

  private record Opened(String id, OpenDisk disk) {}

  @FunctionalInterface
  private interface Reading {
    long from(OpenDisk disk) throws IOException;
  }

  private MirrorDisk(Workspace library, int number, Opened first) {
    super(first.disk);
    this.template = new Workspace(library);
    this.number = number;
    opened.add(first);
  }

  /** Takes the arguments of {@link OpenDisk#open(Workspace, DiskSession, String, int)}. */
  public static ByteSource open(Workspace library, DiskSession session, String id, int number)
      throws IOException {
    try {
      return new MirrorDisk(
          library, number, new Opened(id, OpenDisk.open(library, session, id, number)));
    } catch (IOException e) {
      String current = id.matches("[0-9a-f]{64}") ? currentId(library, id) : null;
      // A session that began before the reindex lacks the new manifest.
      if (current == null || (current.equals(id) && !(e instanceof NoSuchVersionException))) {
        throw e;
      }
      return new MirrorDisk(library, number, reopen(library, current, number, e));
    }
  }

  /** Null if the version was removed. A new workspace sees the mirror's latest listing. */
  private static @Nullable String currentId(Workspace library, String id) throws IOException {
    try (Workspace latest = new Workspace(library)) {
      Version version =
          new ManifestHistory(latest, latest.catalog()).versionOf(Fingerprint.parse(id), _ -> true);
      return version == null || !version.present()
          ? null
          : Fingerprint.read(version.manifest(), 0).toHex();
    }
  }

  private static Opened reopen(Workspace library, String id, int number, IOException cause)
      throws IOException {
    DebugLog.retry("a mirror's version has a new manifest", cause);
    try (Workspace latest = new Workspace(library)) {
      return new Opened(id, OpenDisk.open(latest, new DiskSession(), id, number));
    }
  }

  /** The disk that was opened first, and stays open as long as this one. */
  OpenDisk first() {
    return opened.getFirst().disk;
  }

  private long following(Reading reading) throws IOException {
    while (true) {
      Opened used = opened.getLast();
      try {
        return reading.from(used.disk);
      } catch (IOException e) {
        replace(used, e);
      }
    }
  }

  /** Throws the failure unless there is a newer manifest to read. */
  private synchronized void replace(Opened failed, IOException failure) throws IOException {
    if (failed.equals(opened.getLast())) {
      String current = isClosed ? null : currentId(template, failed.id);
      if (current == null || current.equals(failed.id)) {
        throw failure;
      }
      opened.add(reopen(template, current, number, failure));
    }
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    following(disk -> {
      disk.read(offset, target, targetOffset, length);
      return offset;
    });
  }

  @Override
  public void read(long offset, ByteBuffer target) throws IOException {
    following(disk -> {
      disk.read(offset, target);
      return offset;
    });
  }

  @Override
  public long nextData(long offset) throws IOException {
    return following(disk -> disk.nextData(offset));
  }

  @Override
  public long nextHole(long offset) throws IOException {
    return following(disk -> disk.nextHole(offset));
  }

  @Override
  public synchronized void close() throws IOException {
    isClosed = true;
    for (Opened each : opened) {
      each.disk.close();
    }
  }
}
