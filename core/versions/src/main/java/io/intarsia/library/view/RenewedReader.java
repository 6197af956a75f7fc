package io.intarsia.library.view;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.IoFunction;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.Place;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.cache.CacheDirectory;
import io.intarsia.store.cache.FilePages;
import io.intarsia.store.frame.Fingerprints;
import io.intarsia.store.index.IndexView;
import io.intarsia.store.read.ForwardingReader;
import io.intarsia.store.read.FrameCache;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reads through the current store session, which may be renewed at any time. Each call runs
 * entirely within one session. A {@link Place} is valid only in the session that returned it.
 * Thread-safe.
 */
final class RenewedReader extends ForwardingReader {
  private final FrameCache frames;
  private volatile Generation generation;

  private static final class Generation {
    private final Workspace workspace;
    private final Store store;
    private final ChunkReader reader;

    /** Each read holds it shared; ending the session takes it exclusively and never releases it. */
    private final StampedLock reads = new StampedLock();

    Generation(Workspace workspace, FrameCache frames) throws IOException {
      this.workspace = workspace;
      this.store = workspace.store();
      this.reader = store.reader(frames);
    }

    void end() throws IOException {
      reads.writeLock();
      workspace.close();
    }
  }

  /** Starts the first session, which closes {@code first}. The cache outlives the sessions. */
  RenewedReader(Workspace first, FrameCache frames) throws IOException {
    this.frames = frames;
    this.generation = new Generation(first, frames);
  }

  /** Switches to a new session. Closing the result ends the old one after its last read. */
  Closeable renew(Workspace next) throws IOException {
    Generation last = generation;
    generation = new Generation(next, frames);
    return last::end;
  }

  /** The size that the store's read cache may reach; 0 if it is off or cannot be written. */
  long readCacheBytes() {
    Workspace workspace = generation.workspace;
    return workspace.isWritable() ? new CacheDirectory(workspace.directory()).limitBytes() : 0;
  }

  @Override
  public boolean isRemote() {
    StoreBackend location = generation.workspace.location();
    return location.host() != null || location.isMirror();
  }

  /** Drops the cached frames and files that gc has deleted on another host. */
  void pruneReadCache() throws IOException {
    inSession(
        Function.identity(),
        now -> {
          now.store.pruneReadCache();
          if (now.workspace.isWritable()) {
            now.store.filePages().retain(now.workspace::keptManifests);
            now.workspace.closeCatalog();
          }
          return true;
        });
  }

  IndexView index() {
    return generation.store.parts().index().view();
  }

  void withStore(IoConsumer<Store> action) throws IOException {
    inSession(
        now -> now.store,
        store -> {
          action.accept(store);
          return true;
        });
  }

  boolean withFilePages(Predicate<FilePages> action) throws IOException {
    return inSession(now -> now.store.filePages(), action::test);
  }

  /** Ends the current session; later reads fail. */
  void end() throws IOException {
    generation.end();
  }

  @Override
  protected <T> T forward(IoFunction<ChunkReader, T> reading) throws IOException {
    return inSession(now -> now.reader, reading);
  }

  /** Uses a part of the current session, which does not end meanwhile. */
  private <P, T> T inSession(Function<Generation, P> part, IoFunction<P, T> action)
      throws IOException {
    while (true) {
      Generation now = generation;
      long stamp = now.reads.tryReadLock();
      if (stamp != 0) {
        try {
          return action.apply(part.apply(now));
        } finally {
          now.reads.unlockRead(stamp);
        }
      }
      if (now == generation) {
        throw new ClosedChannelException(); // by the last user
      }
    }
  }

  @Override
  public Fingerprints fingerprints() {
    return generation.reader.fingerprints();
  }
}
