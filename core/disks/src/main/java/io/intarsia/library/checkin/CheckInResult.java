package io.intarsia.library.checkin;

import io.intarsia.library.checkin.plan.FullListing;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.record.Dropped;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.release.HoldReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a check-in. Sizes are uncompressed unless stated otherwise.
 *
 * @param image the image name
 * @param version the version number
 * @param id the hexadecimal fingerprint of the image manifest
 * @param virtualBytes the total size of all disks
 * @param dataBytes bytes read, excluding holes
 * @param newFileBytes bytes in new chunks of file contents
 * @param newSkeletonBytes bytes in all other new chunks
 * @param blocks data outside files that was already stored
 * @param metadataBytes bytes written for manifests, trees and maps
 * @param storedBytes bytes that this check-in added to the store's files
 * @param droppedBytes bytes stored as zeros ({@link FreeSpace#DROP}, {@link CheckInRequest#drop})
 * @param dropped what was stored as zeros
 * @param seconds elapsed time
 * @param understood one entry for each partition or volume
 * @param leftOut container features that were not kept
 * @param notes warnings about the container, one sentence each
 * @param lost the number of lost chunks and objects inherited from a damaged base
 * @param foundDamage whether other versions were damaged, even if this one has repaired them. Only
 *     administrators learn about other images
 * @param fullListings the file systems whose files were all listed
 * @param held why the version is only a candidate; null if it was released
 */
public record CheckInResult(
    String image,
    int version,
    String id,
    long virtualBytes,
    long dataBytes,
    long newFileBytes,
    long newSkeletonBytes,
    BlockCounts blocks,
    long metadataBytes,
    long storedBytes,
    long droppedBytes,
    List<Dropped> dropped,
    double seconds,
    List<Understood> understood,
    List<String> leftOut,
    List<String> notes,
    long lost,
    boolean foundDamage,
    List<FullListing> fullListings,
    @Nullable HoldReason held) {
  /** Returns a copy with the name and number that the version has in another store. */
  public CheckInResult as(String otherImage, int otherVersion) {
    return new CheckInResult(
        otherImage,
        otherVersion,
        id,
        virtualBytes,
        dataBytes,
        newFileBytes,
        newSkeletonBytes,
        blocks,
        metadataBytes,
        storedBytes,
        droppedBytes,
        dropped,
        seconds,
        understood,
        leftOut,
        notes,
        0,
        false,
        fullListings,
        null);
  }

  /** Returns a copy that has a reason to be {@link #held}, or none. */
  public CheckInResult withHeld(@Nullable HoldReason reason) {
    return with(understood, notes, lost, foundDamage, fullListings, reason);
  }

  /** The notes, and what the user can do if the version was held back. */
  public List<String> warnings() {
    return Stream.concat(notes.stream(), holdWarning().stream()).toList();
  }

  private Optional<String> holdWarning() {
    return held == null ? Optional.empty() : held.warning(new ImageReference(image, version));
  }

  /** Throws if the version {@link #isRefused}. */
  public void requireNotRefused() throws LibraryException {
    if (isRefused()) {
      throw new LibraryException(holdWarning().orElseThrow());
    }
  }

  /** Whether it was held back although the request asked for a release. */
  public boolean isRefused() {
    return held != null && held.isFailure();
  }

  /** Returns a copy with an additional note. */
  public CheckInResult withNote(String note) {
    return with(note, lost);
  }

  /** Returns a copy that has {@link #foundDamage}. */
  public CheckInResult withDamageFound() {
    return with(understood, notes, lost, true, fullListings, held);
  }

  /** Returns a copy with a count of {@link #lost} data, and a warning unless the count is 0. */
  CheckInResult withLost(long count) {
    return count == 0
        ? this
        : with(
            image
                + "@"
                + version
                + " is incomplete: your changes were stored, but the backing version is damaged;"
                + " run 'intarsia repair --from STORE|FILE' with an intact copy of that version",
            count);
  }

  private CheckInResult with(String note, long lostCount) {
    List<String> all = new ArrayList<>(notes);
    all.add(note);
    return with(understood, all, lostCount, foundDamage, fullListings, held);
  }

  CheckInResult withUnderstood(List<Understood> places) {
    return with(places, notes, lost, foundDamage, fullListings, held);
  }

  CheckInResult withFullListings(List<FullListing> listings) {
    return with(understood, notes, lost, foundDamage, listings, held);
  }

  private CheckInResult with(
      List<Understood> places,
      List<String> all,
      long lostCount,
      boolean damage,
      List<FullListing> listings,
      @Nullable HoldReason reason) {
    return new CheckInResult(
        image,
        version,
        id,
        virtualBytes,
        dataBytes,
        newFileBytes,
        newSkeletonBytes,
        blocks,
        metadataBytes,
        storedBytes,
        droppedBytes,
        dropped,
        seconds,
        places,
        leftOut,
        all,
        lostCount,
        damage,
        listings,
        reason);
  }

  public long newBytes() {
    return newFileBytes + newSkeletonBytes;
  }
}
