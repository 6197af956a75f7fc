package io.intarsia.store.range;

import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Where the bytes of remote objects come from: a mirror, a bucket or peers. Thread-safe. */
@FunctionalInterface
public interface DownloadSource {
  byte[] read(String object, long position, int length) throws IOException;

  /** Like {@link #read}, but need not retry or diagnose a failure. */
  default byte[] tryRead(String object, long position, int length) throws IOException {
    return read(object, position, length);
  }

  /**
   * Reads a range from another cache if downloads are stalled, as during an outage. That cache may
   * have the range, but not all that was requested with it. Returns null otherwise.
   */
  default byte @Nullable [] readIfStalled(ObjectRange range) throws IOException {
    return null;
  }

  default RequestSizes sizes() {
    return RequestSizes.BUCKET;
  }

  /** The least time between two downloads of an object that seems damaged. */
  default Duration refetchInterval() {
    return Duration.ofMinutes(10);
  }

  /** Called after each read of a blob. */
  default void served(ObjectRange range, boolean wasCached) throws IOException {}
}
