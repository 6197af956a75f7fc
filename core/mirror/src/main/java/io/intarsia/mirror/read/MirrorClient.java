package io.intarsia.mirror.read;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.workspace.Threads;
import io.intarsia.mirror.read.MirrorSource.Listed;
import io.intarsia.mirror.read.MirrorSource.Range;
import io.intarsia.store.StoreFile;
import io.intarsia.store.error.UnreadableException;
import io.intarsia.store.record.RecordFile;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lists and reads a mirror that may be updated, or become unreachable, at any time. It lists the
 * mirror again only when a file is not where it should be, or has changed. A file counts as missing
 * only if a successful listing lacks it. Thread-safe.
 */
final class MirrorClient implements AutoCloseable {
  private static final int MAX_SMALL_FILE_BYTES = 32 << 20;

  /** A failed read of data has delivered nothing, so any damage is within this many bytes. */
  private static final int PROBE_BYTES = 64 << 10;

  /** How long a data file counts as missing before the mirror is asked again. */
  private static final Duration ABSENCE = Duration.ofSeconds(10);

  private final MirrorSource source;
  private final int backgroundThreads;
  private final MirrorRetries retrying;
  private final ExecutorService background;

  /** One thread at a time finds out what is wrong, since that starts processes. */
  private final Object recovery = new Object();

  private final Map<String, Long> missedNanos = new ConcurrentHashMap<>();
  private final RecentDamage damaged = new RecentDamage();
  private volatile MirrorListing listing;
  private volatile @Nullable IOException listingFailure;

  MirrorClient(MirrorSource source, MirrorRetries retrying) throws IOException {
    this.source = source;
    this.retrying = retrying;
    this.listing = retrying.open(_ -> new MirrorListing(source));
    int transfers = retrying.run(_ -> source.transfers());
    // Leaves a transfer for the reads that someone is waiting for.
    this.backgroundThreads = Math.max(1, transfers - 1);
    this.background = Threads.start("download", backgroundThreads);
  }

  int backgroundThreads() {
    return backgroundThreads;
  }

  /** For single attempts, whose failure does not matter. */
  MirrorSource source() {
    return source;
  }

  MirrorListing listing() {
    return listing;
  }

  /** Lists the mirror again if a file no longer begins with these bytes. Makes one attempt. */
  void refreshUnlessStartsWith(String file, byte[] known) throws IOException {
    MirrorListing files = listing;
    if (!Arrays.equals(tryRead(file, 0, known.length), known)) {
      refresh(files);
    }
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
    return request((files, _) ->
        files.find(file) != null
            || (StoreFile.PACK.matches(file) && findAgain(files, file) != null));
  }

  /** Finds a file, and catches up with an update of the mirror if that explains its absence. */
  Listed require(String file) throws IOException {
    return request((files, _) -> require(files, file));
  }

  private Listed require(MirrorListing files, String file) throws IOException {
    Listed listed = files.find(file);
    if (listed == null) {
      listed = findAgain(files, file);
    }
    if (listed == null) {
      throw new NoSuchFileException(file);
    }
    return listed;
  }

  private @Nullable Listed findAgain(MirrorListing files, String file) throws IOException {
    Long missed = missedNanos.get(file);
    if (missed == null
        || (MirrorListing.isData(file) && System.nanoTime() - missed > ABSENCE.toNanos())) {
      // Another process may have put later records into the shared catalog.
      if (MirrorListing.isData(file)
          ? !files.isIndexCurrent()
          : StoreFile.RECORD.matches(file) && RecordFile.number(file) > files.lastRecord()) {
        refresh(files);
      } else if (StoreFile.PACK.matches(file) || StoreFile.PARITY.matches(file)) {
        listing.forget(MirrorListing.folderOf(file));
      }
      missedNanos.put(file, System.nanoTime());
    }
    return listing.find(file);
  }

  byte[] read(String file, long position, int length) throws IOException {
    return resuming(
        position,
        length,
        (at, rest) ->
            request((files, failures) -> {
              long size = require(files, file).size();
              if (at + rest > size) {
                throw new EOFException(file + " ends unexpectedly");
              }
              Range probe = new Range(file, size, at, Math.min(rest, PROBE_BYTES));
              return download(probe, failures, () -> readSome(source, file, at, rest));
            }));
  }

  /** Like {@link #read}, but gives up at the first request that delivers nothing. */
  byte[] tryRead(String file, long position, int length) throws IOException {
    return tryRead(source, file, position, length);
  }

  static byte[] tryRead(MirrorSource source, String file, long position, int length)
      throws IOException {
    return resuming(position, length, (at, rest) -> readSome(source, file, at, rest));
  }

  @FunctionalInterface
  private interface PartialRead {
    byte[] run(long position, int length) throws IOException;
  }

  /** Continues a broken transfer where it ended, so that any link that delivers data will do. */
  private static byte[] resuming(long position, int length, PartialRead read) throws IOException {
    ByteBuffer all = ByteBuffer.allocate(length);
    while (all.hasRemaining()) {
      all.put(read.run(position + all.position(), all.remaining()));
    }
    return all.array();
  }

  private static byte[] readSome(MirrorSource source, String file, long position, int length)
      throws IOException {
    byte[] bytes = source.read(file, position, length);
    if (bytes.length == 0) {
      throw new IOException("the transfer ended without data");
    }
    return bytes;
  }

  byte[] readAll(String file) throws IOException {
    return request((files, failures) -> {
      Listed listed = require(files, file);
      if (!isSmall(listed)) {
        throw new UnreadableException(file, new IOException("the file is too large"));
      }
      int size = (int) listed.size();
      return download(
          new Range(file, size, 0, size),
          failures,
          () -> complete(source.readAll(file, size), file, size));
    });
  }

  static boolean isSmall(Listed file) {
    return file.size() <= MAX_SMALL_FILE_BYTES;
  }

  /** Runs a transfer. If it has failed before, {@code probe} is examined for damage. */
  private byte[] download(
      Range probe, int failures, RecentlyUsed.Loader<byte[], IOException> transfer)
      throws IOException {
    String file = probe.file();
    try {
      return transfer.load();
    } catch (StalledException e) {
      throw e;
    } catch (IOException e) {
      UnreadableException known = damaged.find(file, probe.position());
      // For known damage, a listing is enough to rule out an outage.
      if (known != null && (!MirrorListing.isData(file) || listing.isIndexCurrent())) {
        throw known;
      }
      if (failures > 0) {
        explainFailure(probe);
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

  private void explainFailure(Range range) throws IOException {
    synchronized (recovery) {
      try {
        source.explainFailure(range, listing.similarTo(range));
      } catch (UnreadableException e) {
        damaged.add(range.file(), range.position(), e);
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
        try {
          used[0] = refresh(used[0]);
        } catch (StalledException e) {
          throw e;
        } catch (IOException e) {
          return runDespite(e, request);
        }
      }
      return request.run(used[0], failures);
    });
  }

  /** A link that breaks long listings may still deliver data. A failure proves nothing then. */
  private <T> T runDespite(IOException failedListing, Request<T> request) throws IOException {
    try {
      return request.run(listing, 0);
    } catch (IOException e) {
      throw new IOException(failedListing.getMessage(), e);
    }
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
          missedNanos.clear();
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
    Waits.untilInterrupted(() -> background.awaitTermination(5, TimeUnit.SECONDS));
  }
}
