package io.intarsia.library.coverage;

import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.UnreadPlace;
import io.intarsia.library.view.UnreadPlace.Kind;
import io.intarsia.library.view.UnreadPlace.Reach;
import io.intarsia.packages.InstalledSoftware;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A part of a version whose files are missing or uncertain.
 *
 * @param version with its number
 * @param partition the partition, volume, disk or mount point; empty for a package database or the
 *     full-text index
 * @param message a complete clause that names the part and gives the reason
 * @param isUnread whether it is a part of a disk, and none of its files are known
 * @param reach null stands for any answer
 */
public record Unexamined(
    ImageReference version,
    String partition,
    String message,
    boolean isUnread,
    Kind kind,
    @Nullable Reach reach) {

  public static Unexamined of(ImageReference version, UnreadPlace place) {
    return new Unexamined(
        version, place.name(), place.message(), place.isUnread(), place.kind(), place.reach());
  }

  /** A package database that could not be read completely. */
  public static Unexamined ofPackages(ImageReference version, String message) {
    // Like a file system's log, those of the registry are in every backup of a running Windows.
    Reach reach = message.endsWith(InstalledSoftware.UNAPPLIED_LOGS) ? Reach.NONE : Reach.PATH;
    return new Unexamined(version, "", message, false, Kind.PACKAGES, reach);
  }

  /** A version that the full-text index does not cover completely. */
  static Unexamined ofText(ImageReference version) {
    String message = "the full-text index is incomplete";
    return new Unexamined(version, "", message, false, Kind.TEXT_INDEX, Reach.PATH);
  }

  /** A partition with files whose contents a search could not check. */
  public static Unexamined ofContent(ImageReference version, String partition, String message) {
    return new Unexamined(version, partition, message, false, Kind.ABSENT_DATA, Reach.PATH);
  }

  /** Whether it is a mount that was not followed. */
  public boolean isMount() {
    return kind == Kind.MOUNT;
  }

  /** Whether it already tells of a listed directory's mount problem, which need not be repeated. */
  public boolean repeats(String mountProblem) {
    return message.equals(UnreadPlace.ofMount(partition, mountProblem).message());
  }

  /** Whether it can change the answer to such a question, and so is a gap in that answer. */
  public boolean affects(Question question) {
    return reach != Reach.NONE
        && (reach != Reach.BELOW || question != Question.ENTRIES)
        && (kind != Kind.ABSENT_DATA || question == Question.CONTENTS);
  }

  /** This part, known not to change the answer. */
  Unexamined irrelevant() {
    return new Unexamined(version, partition, message, isUnread, kind, Reach.NONE);
  }

  public Gap gap() {
    GapKind gapKind =
        switch (kind) {
          case POSSIBLE_ROOT, OTHER -> GapKind.PARTITION;
          case PARTIAL, UNCERTAIN_SYSTEM -> GapKind.LISTING;
          case ABSENT_DATA -> GapKind.CONTENT;
          case MOUNT -> GapKind.MOUNT;
          case PACKAGES -> GapKind.PACKAGE_DATABASE;
          case TEXT_INDEX -> GapKind.TEXT_INDEX;
        };
    String name = partition.isEmpty() ? gapKind.word() : partition;
    return Gap.of(gapKind, version.name(), version.version(), name, message);
  }

  /** The gaps that these parts leave in the answer to such a question. */
  public static List<Gap> gaps(Collection<Unexamined> parts, Question question) {
    return parts.stream().filter(part -> part.affects(question)).map(Unexamined::gap).toList();
  }

  /** The message, preceded by the version. */
  public String text() {
    return gap().warning();
  }
}
