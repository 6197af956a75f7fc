package io.intarsia.library.coverage;

import io.intarsia.library.reference.ImageReference;

/**
 * A part of a version whose files are missing or uncertain.
 *
 * @param version with its number
 * @param partition the partition, volume, disk or mount point; empty for a package database
 * @param message a complete clause that names the part and gives the reason
 * @param isUnread whether it is a part of a disk, and none of its files are known
 */
public record Unexamined(
    ImageReference version, String partition, String message, boolean isUnread) {

  /** A package database that could not be read completely. */
  public static Unexamined ofPackages(ImageReference version, String message) {
    return new Unexamined(version, "", message, false);
  }

  /** Whether it is a mount that was not followed. */
  public boolean isMount() {
    return partition.startsWith("/");
  }

  /** Whether it already tells of a listed directory's mount problem, which need not be repeated. */
  public boolean repeats(String mountProblem) {
    return isMount() && message.endsWith(mountProblem);
  }

  /** The message, preceded by the version. */
  public String text() {
    return version + ": " + message;
  }
}
