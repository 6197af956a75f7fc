package io.intarsia.catalog;

import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Work that was asked for but left out, and that can change the result. A command exits with status
 * 5 unless its gaps are accepted.
 *
 * @param kind such as {@code partition}, {@code mount} or {@code disk}
 * @param image the image or VM; may be empty
 * @param name what was left out
 * @param reason a clause that names it, and says why
 * @param acceptance the option or line that accepts it
 * @param accepted whether the user has accepted it
 */
public record Gap(
    GapKind kind,
    String image,
    @Nullable Integer version,
    String name,
    String reason,
    String acceptance,
    boolean accepted) {
  /** A gap that {@code --allow-incomplete} accepts. */
  public static Gap of(
      GapKind kind, String image, @Nullable Integer version, String name, String reason) {
    return new Gap(kind, image, version, name, reason, AcceptedGaps.option(name), false);
  }

  /** A step of a command that concerns no particular image. */
  public static Gap ofStep(String name, String reason) {
    return of(GapKind.STEP, "", null, name, reason);
  }

  /** This gap, with a more specific way to accept it. */
  public Gap acceptedBy(String lineOrOption) {
    return new Gap(kind, image, version, name, reason, lineOrOption, accepted);
  }

  /** This gap, once the user has accepted it. */
  public Gap asAccepted() {
    return new Gap(kind, image, version, name, reason, acceptance, true);
  }

  /** The reason, preceded by the image and the version. */
  public String warning() {
    return image.isEmpty()
        ? reason
        : image + (version == null ? "" : "@" + version) + ": " + reason;
  }

  /** The warning, followed by what accepts the gap. */
  public String text() {
    return warning() + (accepted ? "" : " (to accept this, use " + acceptance + ")");
  }

  /** Whether any of these gaps has not been accepted. */
  public static boolean anyOpen(Collection<Gap> gaps) {
    return gaps.stream().anyMatch(gap -> !gap.accepted);
  }
}
