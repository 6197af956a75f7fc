package io.intarsia.library.maintenance;

import io.intarsia.store.StoreBackend;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a verification.
 *
 * @param checkedChunks the number of chunks and objects whose fingerprints were computed
 * @param checkedBytes bytes read from all files
 * @param dataBytes the stored size of all frames
 * @param readBytes the part of {@code dataBytes} that was read
 * @param skippedBytes the part that an interrupted verification had already found intact
 * @param damaged empty if the store is intact
 * @param damagedLeftOut the number of damaged items not listed in {@code damaged}
 * @param healable damaged packs that {@code repair} and {@code heal} can repair from parity
 * @param unprotected intact packs that could not be repaired from parity if they were damaged
 * @param orphanedObjects objects in a cluster's bucket that the store does not use
 * @param orphanedBytes their total size
 */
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
    long orphanedBytes) {
  public VerifyResult {
    damaged = List.copyOf(damaged);
  }

  /** A copy with another list of damage. */
  public VerifyResult withDamaged(List<Damage> all) {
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
        orphanedBytes);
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
        orphans.bytes());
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

  /**
   * One damaged item.
   *
   * @param file the path relative to the store; "packs" for data that is missing from all packs
   * @param what a description of the damage
   * @param kind the kind of item
   * @param pack the id of its pack, as 24 hexadecimal digits, or null
   * @param fingerprint the hexadecimal fingerprint of a lost chunk or object, otherwise null
   * @param versions the versions that cannot be read in full as a result, as {@code NAME@V}
   * @param touches the affected locations in those versions
   * @param touchesLeftOut the number of affected locations not listed
   */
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

  /**
   * A location in a version that cannot be read.
   *
   * @param partition the partition name as used in paths; null outside partitions
   * @param path the raw path of the file; null if the location is not in a file
   * @param offset the byte offset on the disk if the location is not in a file; null if unknown
   */
  public record Touch(
      String image,
      int version,
      @Nullable String partition,
      byte @Nullable [] path,
      @Nullable Long offset) {}
}
