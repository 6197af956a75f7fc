package io.intarsia.library.history;

import org.jspecify.annotations.Nullable;

/**
 * A line of the list of versions.
 *
 * @param id fingerprint of the image manifest, hexadecimal
 * @param created RFC 3339
 * @param derivedFrom {@code NAME@V} or null
 * @param lost chunks and objects of it that the last verification or repair found lost
 * @param author who checked it in, or null if the store does not know that
 * @param removed when it was removed, as RFC 3339, or null while it is there
 */
public record VersionSummary(
    String image,
    int version,
    String id,
    String created,
    @Nullable String derivedFrom,
    @Nullable String message,
    long virtualBytes,
    long dataBytes,
    long newBytes,
    long storedBytes,
    boolean isDefault,
    long lost,
    @Nullable String author,
    @Nullable String removed) {

  /** A version that is there, of an unknown author. */
  public VersionSummary(
      String image,
      int version,
      String id,
      String created,
      @Nullable String derivedFrom,
      @Nullable String message,
      long virtualBytes,
      long dataBytes,
      long newBytes,
      long storedBytes,
      boolean isDefault,
      long lost) {
    this(
        image,
        version,
        id,
        created,
        derivedFrom,
        message,
        virtualBytes,
        dataBytes,
        newBytes,
        storedBytes,
        isDefault,
        lost,
        null,
        null);
  }
}
