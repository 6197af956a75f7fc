package io.intarsia.mirror.read;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.library.workspace.Threads;
import io.intarsia.mirror.read.MirrorSource.Listed;
import io.intarsia.store.StoreFile;
import io.intarsia.store.error.UnreadableException;
import io.intarsia.store.record.RecordFile;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lists and reads a mirror that may be updated, or become unreachable, at any time. It lists the
 * mirror again only when a file is not where it should be, so an idle reader makes no requests. A
 * file counts as missing only if a successful listing lacks it. Thread-safe.
 */
final class MirrorClient implements AutoCloseable {
  private static final int MAX_SMALL_FILE_BYTES = 32 << 20;

  private final MirrorSource source;
  private final Retrying retrying;
  private final ExecutorService background;

  /** One thread at a time finds out what is wrong, since that starts processes. */
  private final Object recovery = new Object();

  private final Set<String> missing = ConcurrentHashMap.newKeySet();
  private final Map<String, UnreadableException> damaged = new ConcurrentHashMap<>();
  private volatile MirrorListing listing;
  private volatile @Nullable IOException listingFailure;

  /** The first listing is not retried: its failure usually means a wrong path or credentials. */
  MirrorClient(MirrorSource source, Retrying retrying) throws IOException {
    this.source = source;
    this.retrying = retrying;
    this.listing = new MirrorListing(source);
    // Leaves a transfer for the reads that someone is waiting for.
    this.background = Threads.start("download", Math.max(1, source.transfers() - 1));
  }

  /** For single attempts, whose failure does not matter. */
  MirrorSource source() {
    return source;
  }

  MirrorListing listing() {
    return listing;
  }

  /** Queues a download. Whoever needs its result runs it too, so it need never start. */
  void schedule(FutureTask<?> download) {
    try {
      background.execute(download);
    } catch (RejectedExecutionException e) {
      return; // the mirror was closed
    }
  }

  Map<String, Listed> list(String folder) throws IOException {
    return request((files, _) -> files.below(folder));
  }

  boolean exists(String file) throws IOException {
    return request((files, _) -> files.find(file) != null);
  }

  /** Finds a file, and catches up with an update of the mirror if that explains its absence. */
  Listed require(String file) throws IOException {
    return request((files, _) -> {
      if (files.find(file) == null && !missing.contains(file)) {
        // Another process may have put later records into the shared catalog.
        if (MirrorListing.isData(file)
            ? !files.isIndexCurrent()
            : StoreFile.RECORD.matches(file) && RecordFile.number(file) > files.lastRecord()) {
          refresh(files);
        }
        missing.add(file);
      }
      return require(listing, file);
    });
  }

  private static Listed require(MirrorListing files, String file) throws IOException {
    Listed listed = files.find(file);
    if (listed == null) {
      throw new NoSuchFileException(file);
    }
    return listed;
  }

  byte[] read(String file, long position, int length) throws IOException {
    return request((files, failures) -> {
      if (position + length > require(files, file).size()) {
        throw new EOFException(file + " ends unexpectedly");
      }
      return download(file, position, length, failures, () -> source.read(file, position, length));
    });
  }

  byte[] readAll(String file) throws IOException {
    return request((files, failures) -> {
      Listed listed = require(files, file);
      if (!isSmall(listed)) {
        throw new UnreadableException(file, new IOException("the file is too large"));
      }
      int size = (int) listed.size();
      return download(file, 0, size, failures, () -> source.readAll(file, size));
    });
  }

  static boolean isSmall(Listed file) {
    return file.size() <= MAX_SMALL_FILE_BYTES;
  }

  private byte[] download(
      String file,
      long position,
      int length,
      int failures,
      RecentlyUsed.Loader<byte[], IOException> transfer)
      throws IOException {
    try {
      return complete(transfer.load(), file, length);
    } catch (IOException e) {
      UnreadableException known = damaged.get(file);
      // Parity reads a damaged area block by block, and a listing is enough to rule out an outage.
      if (known != null && (!MirrorListing.isData(file) || listing.isIndexCurrent())) {
        throw known;
      }
      if (failures > 0) {
        explainFailure(file, position, length);
      }
      throw new IOException(
          "cannot read %s from %s: %s".formatted(file, source, e.getMessage()), e);
    }
  }

  static byte[] complete(byte[] bytes, String file, int length) throws IOException {
    if (bytes.length != length) {
      throw new IOException(
          "received %d bytes of %s instead of %d".formatted(bytes.length, file, length));
    }
    return bytes;
  }

  private void explainFailure(String file, long position, int length) throws IOException {
    synchronized (recovery) {
      try {
        source.explainFailure(file, position, length);
      } catch (UnreadableException e) {
        damaged.put(file, e);
        throw e;
      }
    }
  }

  @FunctionalInterface
  private interface Request<T> {
    T run(MirrorListing files, int failures) throws IOException;
  }

  /** Each retry starts with a new listing. */
  private <T> T request(Request<T> request) throws IOException {
    MirrorListing[] used = {listing};
    return retrying.run(failures -> {
      if (failures > 0) {
        used[0] = refresh(used[0]);
      }
      return request.run(used[0], failures);
    });
  }

  /** Replaces a listing. Threads that wait for the same replacement share its result. */
  private MirrorListing refresh(MirrorListing stale) throws IOException {
    IOException before = listingFailure;
    synchronized (recovery) {
      IOException failure = listingFailure;
      if (failure != null && !failure.equals(before)) {
        throw failure;
      }
      if (listing.equals(stale)) {
        try {
          MirrorListing current = new MirrorListing(source);
          if (failure != null || !current.hasSameMetadata(stale)) {
            source.reconnect();
            damaged.clear();
          }
          current.below(StoreFile.SEGMENT.folder()); // the baseline of isIndexCurrent
          listing = current;
          listingFailure = null;
          missing.clear();
        } catch (IOException e) {
          listingFailure = e;
          throw e;
        }
      }
      return listing;
    }
  }

  /** Waits for running downloads, so that nothing writes to the cache afterwards. */
  @Override
  public void close() {
    retrying.close();
    background.shutdownNow();
    source.close();
    try {
      background.awaitTermination(5, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
