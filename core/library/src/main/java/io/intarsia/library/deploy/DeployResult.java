package io.intarsia.library.deploy;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a deployment did.
 *
 * @param version {@code NAME@V} that was deployed
 * @param virtualBytes size of the disk
 * @param writtenBytes bytes from the store, or from filled contents, that were written
 * @param copiedBytes bytes that were cloned or copied from a disk in the cache
 * @param cachedBytes bytes of the disk that came from the contents with which the cache was filled
 * @param source what the disk was made from
 * @param from {@code NAME@V} of that disk, or null where it has no name
 * @param seconds wall time
 * @param warnings what a raw disk cannot say, such as the size of its sectors
 */
public record DeployResult(
    String version,
    long virtualBytes,
    long writtenBytes,
    long copiedBytes,
    long cachedBytes,
    Source source,
    @Nullable String from,
    double seconds,
    List<String> warnings) {
  public DeployResult {
    warnings = List.copyOf(warnings);
  }

  /** The same without filled contents. */
  public DeployResult(
      String version,
      long virtualBytes,
      long writtenBytes,
      long copiedBytes,
      Source source,
      @Nullable String from,
      double seconds,
      List<String> warnings) {
    this(version, virtualBytes, writtenBytes, copiedBytes, 0, source, from, seconds, warnings);
  }

  /** What a disk was made from. */
  public enum Source {
    /** The version that lay in the file, by the note beside it. */
    NOTE,
    /** What lay in the file, which was read and compared. */
    FILE,
    /** A disk in the cache, or its filled contents. */
    CACHE,
    /** The store alone. */
    STORE
  }
}
