package io.intarsia.library.deploy;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of a deployment.
///
/// @param version `NAME@V`
/// @param writtenBytes changed bytes written from the store or the prefilled cache
/// @param copiedBytes bytes cloned or copied from a disk in `--cache`
/// @param cachedBytes bytes taken from the prefilled contents of `--cache`
/// @param source the starting point: `note` (the version named in the sidecar file), `file` (the
///   existing file, which was read), `cache` or `store`
/// @param from `NAME@V` of the starting point, if known
/// @param warnings what a raw disk cannot record, such as the sector size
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
