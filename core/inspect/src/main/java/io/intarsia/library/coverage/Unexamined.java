package io.intarsia.library.coverage;

import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.UnreadPlace;
import io.intarsia.library.view.UnreadPlace.Kind;

/**
 * A part of a version whose files are missing or uncertain.
 *
 * @param version with its number
 * @param partition the partition, volume, disk or mount point; empty for a package database
 * @param message a complete clause that names the part and gives the reason
 * @param isUnread whether it is a part of a disk, and none of its files are known
 */
public record Unexamined(
    ImageReference version, String partition, String message, boolean isUnread, Kind kind) {

  public static Unexamined of(ImageReference version, UnreadPlace place) {
    return new Unexamined(version, place.name(), place.message(), place.isUnread(), place.kind());
  }

  /** A package database that could not be read completely. */
  public static Unexamined ofPackages(ImageReference version, String message) {
    return new Unexamined(version, "", message, false, Kind.PACKAGES);
  }

  /** Whether it is a mount that was not followed. */
  public boolean isMount() {
    return kind == Kind.MOUNT;
  }

  /** Whether it already tells of a listed directory's mount problem, which need not be repeated. */
  public boolean repeats(String mountProblem) {
    return message.equals(UnreadPlace.ofMount(partition, mountProblem).message());
  }

  /** The message, preceded by the version. */
  public String text() {
    return version + ": " + message;
  }
}
