package io.intarsia.library.transfer;

import io.intarsia.catalog.VersionFileSystem;
import io.intarsia.catalog.VersionSizes;
import io.intarsia.library.record.Dropped;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A version as its sender describes it.
 *
 * @param id the same in all stores
 * @param image name of its image
 * @param number in this image, which it keeps where that is free
 * @param created when it was checked in first; tells it from other versions with the same id
 * @param siblings when the versions of its image were checked in, the nearest of them: by these a
 *     receiver knows the image
 * @param author who checked it in; null if that is not known
 * @param message what the user said then, or null
 * @param ancestors versions that it was made from, the nearest first
 * @param leftOut what of the container was not kept
 * @param notes what people should know of the container
 * @param droppedBytes bytes that were stored as zeros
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
    List<Dropped> dropped) {

  public SentVersion {
    siblings = List.copyOf(siblings);
    ancestors = List.copyOf(ancestors);
    fileSystems = List.copyOf(fileSystems);
    leftOut = List.copyOf(leftOut);
    notes = List.copyOf(notes);
    dropped = List.copyOf(dropped);
  }

  /**
   * Whether the sender has just made it, for the receiver alone. Then the receiver says when that
   * was, and {@link #created} only tells this check-in from others.
   */
  boolean isCheckIn() {
    return author == null;
  }

  /** The same as the next version beside others, by whoever sends it. */
  SentVersion of(List<Instant> otherSiblings, List<Ancestor> otherAncestors) {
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
        dropped);
  }

  /**
   * A version that another one was made from.
   *
   * @param created tells it from others with the same id
   */
  public record Ancestor(String id, Instant created) {}
}
