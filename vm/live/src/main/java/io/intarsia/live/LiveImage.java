package io.intarsia.live;

import org.jspecify.annotations.Nullable;

/**
 * A live image, as lists show it.
 *
 * @param name by the rules of image names; exports call it {@code live/NAME}
 * @param base the version that it stands on, {@code NAME@V}; null if it began empty
 * @param virtualBytes size of the disk
 * @param writtenBytes space on the host that its writes take; 0 where another host has them
 * @param usedBy process that has it open, as in {@code process 4711 (intarsia nbd)}; null if none
 * @param host the one that has its writes; null where no other host has the store
 * @param gone whether that host gave no sign lately
 */
public record LiveImage(
    String name,
    @Nullable String base,
    long virtualBytes,
    long writtenBytes,
    @Nullable String usedBy,
    @Nullable String host,
    boolean gone) {

  /** One that no other host has. */
  public LiveImage(
      String name,
      @Nullable String base,
      long virtualBytes,
      long writtenBytes,
      @Nullable String usedBy) {
    this(name, base, virtualBytes, writtenBytes, usedBy, null, false);
  }
}
