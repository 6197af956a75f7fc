package io.intarsia.library.transfer;

import io.intarsia.catalog.Neighbors;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionFileSystem;
import io.intarsia.catalog.VersionSizes;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.record.Dropped;
import io.intarsia.library.record.TaggedFields;
import io.intarsia.library.record.VersionTrust;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A version as its sender describes it.
 *
 * @param id the same in all stores
 * @param image the image name
 * @param number its number in that image, which it keeps if the number is free
 * @param created its original check-in time, which distinguishes versions with the same id
 * @param siblings the check-in times of the nearest versions of its image, by which the receiver
 *     recognizes the image
 * @param author the user who checked it in; null if unknown
 * @param message the check-in message, or null
 * @param ancestors the versions that it is derived from, nearest first
 * @param leftOut container features that were not kept
 * @param notes warnings about the container
 * @param droppedBytes bytes stored as zeros
 * @param neighbors the nearest versions on each side, in the sender's order; null if unknown
 * @param status null if the sender records none
 * @param trust what it has at the sender; null if that records none. {@link
 *     VersionTrust.Source#USER} stands for the user who transfers it
 * @param fields the tagged fields of its record; null if there are none
 * @param release null to copy its state without a check
 */
public record SentVersion(
    String id,
    String image,
    long number,
    Instant created,
    List<Instant> siblings,
    @Nullable String author,
    @Nullable String message,
    List<Ancestor> ancestors,
    VersionSizes sizes,
    String sourceFormat,
    List<VersionFileSystem> fileSystems,
    List<String> leftOut,
    List<String> notes,
    long droppedBytes,
    List<Dropped> dropped,
    @Nullable Neighbors neighbors,
    @Nullable VersionStatus status,
    @Nullable VersionTrust trust,
    @Nullable TaggedFields fields,
    @Nullable ReleaseRequest release) {

  public SentVersion {
    siblings = List.copyOf(siblings);
    ancestors = List.copyOf(ancestors);
    fileSystems = List.copyOf(fileSystems);
    leftOut = List.copyOf(leftOut);
    notes = List.copyOf(notes);
    dropped = List.copyOf(dropped);
  }

  /**
   * Whether the sender has just created this version for the receiver. The receiver then sets the
   * creation time, and {@link #created} only identifies the check-in.
   */
  boolean isCheckIn() {
    return author == null;
  }

  boolean isHeldBack() {
    return status != null && status.state() != ReleaseState.RELEASED;
  }

  /** A copy with one more sibling, unless that is null, and with a request for its release. */
  SentVersion with(@Nullable Instant sibling, @Nullable ReleaseRequest request) {
    return new SentVersion(
        id,
        image,
        number,
        created,
        Stream.concat(siblings.stream(), Stream.ofNullable(sibling)).toList(),
        author,
        message,
        ancestors,
        sizes,
        sourceFormat,
        fileSystems,
        leftOut,
        notes,
        droppedBytes,
        dropped,
        neighbors,
        status,
        trust,
        fields,
        request);
  }

  /** The content alone, as the state of a live image at a time. */
  SentVersion asSnapshot(String live, String owner, Instant time) {
    return new SentVersion(
        id,
        live,
        1,
        time,
        List.of(),
        owner,
        "snapshot of live/" + live,
        ancestors,
        sizes,
        sourceFormat,
        fileSystems,
        leftOut,
        List.of(),
        droppedBytes,
        dropped,
        null,
        null,
        trust,
        null,
        null);
  }

  /** A copy with new siblings, ancestors and trust, and no author. */
  SentVersion asCheckIn(
      List<Instant> otherSiblings, List<Ancestor> otherAncestors, VersionTrust ofSource) {
    return new SentVersion(
        id,
        image,
        1,
        created,
        otherSiblings,
        null,
        message,
        otherAncestors,
        sizes,
        sourceFormat,
        fileSystems,
        leftOut,
        notes,
        droppedBytes,
        dropped,
        null,
        status != null && status.state().wasNeverReleased() ? status : null,
        ofSource,
        fields,
        release);
  }

  /**
   * A version from which another one is derived.
   *
   * @param created distinguishes it from others with the same id
   */
  public record Ancestor(String id, Instant created) {}
}
