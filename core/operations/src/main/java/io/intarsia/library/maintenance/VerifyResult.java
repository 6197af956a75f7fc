package io.intarsia.library.maintenance;

import io.intarsia.catalog.Gap;
import io.intarsia.store.StoreBackend;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The result of a verification.
///
/// @param checkedChunks chunks and objects whose fingerprints were checked
/// @param checkedBytes bytes read from all files
/// @param dataBytes total size of the packed data
/// @param readBytes how much of that was read
/// @param skippedBytes how much was skipped by `--resume` as already verified
/// @param damaged up to 200,000 lost chunks and objects, and 100,000 store files
/// @param damagedLeftOut entries omitted beyond those limits
/// @param healable damaged packs that can be repaired from parity
/// @param unprotected intact packs without usable parity
/// @param orphanedObjects objects in a cluster's bucket that the store does not use
/// @param orphanedBytes their size
/// @param gaps what could not be verified
public record VerifyResult(
    long checkedChunks,
    long checkedBytes,
    long dataBytes,
    long readBytes,
    long skippedBytes,
    List<Damage> damaged,
    long damagedLeftOut,
    long healable,
    long unprotected,
    long orphanedObjects,
    long orphanedBytes,
    List<Gap> gaps) {
  public VerifyResult {
    damaged = List.copyOf(damaged);
  }

  /** A copy with another list of damage. */
  public VerifyResult with(List<Damage> all, List<Gap> allGaps) {
    return new VerifyResult(
        checkedChunks,
        checkedBytes,
        dataBytes,
        readBytes,
        skippedBytes,
        all,
        damagedLeftOut,
        healable,
        unprotected,
        orphanedObjects,
        orphanedBytes,
        allGaps);
  }

  VerifyResult with(List<Damage> more, StoreBackend.Orphans orphans) {
    return new VerifyResult(
        checkedChunks,
        checkedBytes,
        dataBytes,
        readBytes,
        skippedBytes,
        Stream.concat(damaged.stream(), more.stream()).toList(),
        damagedLeftOut,
        healable,
        unprotected,
        orphans.count(),
        orphans.bytes(),
        gaps);
  }

  /** The kind of damaged item. */
  public enum Kind {
    /** Lost image data. */
    CHUNK,
    /** A lost directory, block map or manifest. */
    OBJECT,
    /** A damaged pack or service file, in which nothing that a version needs is lost. */
    PACK,
    INDEX,
    RECORD,
    CATALOG,
    /** The files {@code keys} and {@code keys.copy} of an encrypted store. */
    KEYS,
    /** The file {@code store}. */
    HEADER,
    /** The file {@code settings}. */
    SETTINGS,
    /** The file {@code condemned}. */
    CONDEMNED;

    /** In lower case. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// One damaged item.
  ///
  /// @param file the store file; `"packs"` for data that is in no pack
  /// @param what human-readable
  /// @param kind for lost data, `chunk` or `object` (a tree, block map or manifest). If no version
  ///   is affected, or a copy covers the damage, it is the file's type: `pack` (also for a copy of
  ///   manifests), `index`, `record`, `catalog`, `keys`, `header`, `settings` or `condemned`
  /// @param pack its ID
  /// @param fingerprint of the lost chunk or object
  /// @param versions each `NAME@V` that cannot be read in full as a result
  /// @param touches affected locations; up to 500,000 in the whole document
  /// @param touchesLeftOut locations omitted beyond that limit
  public record Damage(
      String file,
      String what,
      Kind kind,
      @Nullable String pack,
      @Nullable String fingerprint,
      List<String> versions,
      List<Touch> touches,
      long touchesLeftOut) {
    public Damage {
      versions = List.copyOf(versions);
      touches = List.copyOf(touches);
    }
  }

  /// A location in a version that cannot be read.
  ///
  /// @param partition null outside partitions
  /// @param path the affected file; null for data outside files
  /// @param offset disk offset, for data outside files
  public record Touch(
      String image,
      int version,
      @Nullable String partition,
      byte @Nullable [] path,
      @Nullable Long offset) {}
}
