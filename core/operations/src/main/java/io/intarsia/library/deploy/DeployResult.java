package io.intarsia.library.deploy;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a deployment.
 *
 * @param version the deployed version, as {@code NAME@V}
 * @param virtualBytes the size of the disk
 * @param writtenBytes bytes written from the store or from cached contents
 * @param copiedBytes bytes cloned or copied from a disk in the cache
 * @param cachedBytes bytes of the disk that came from cached contents
 * @param source what the deployment started from
 * @param from the version of the starting disk as {@code NAME@V}, or null if it has no name
 * @param seconds elapsed time
 * @param warnings what a raw disk cannot record, such as the sector size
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

  /** What a deployment started from. */
  public enum Source {
    /** The version already in the file, as identified by its sidecar file. */
    NOTE,
    /** The file's previous content, which was read and compared. */
    FILE,
    /** A disk or contents in the cache. */
    CACHE,
    /** Only the store. */
    STORE
  }
}
