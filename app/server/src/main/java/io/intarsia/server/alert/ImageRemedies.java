package io.intarsia.server.alert;

import io.intarsia.catalog.Omission;
import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.history.OutdatedImage;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.overview.ImageCondition;
import io.intarsia.library.overview.ImageStatus;
import io.intarsia.library.scan.ScanFindings;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Chooses the commands that solve an image's problems, for pages, feeds and notifications alike.
 * The first command of each list is the one to suggest where there is room for only one.
 *
 * @param images those that the user may read
 */
public record ImageRemedies(Map<String, ImageStatus> images) {
  /**
   * @param command starts with {@code intarsia}
   */
  public record Remedy(String purpose, String command) {}

  /** For an outdated image. No remedy cuts it off from its base. */
  public List<Remedy> ofOutdated(String name) {
    ImageStatus image = firstToUpdate(name);
    OutdatedImage outdated = Objects.requireNonNull(image.outdated());
    String it = outdated.image().equals(name) ? "it" : outdated.image() + " first";
    if (image.fallback() != null) {
      return List.of(
          new Remedy("To roll back " + outdated.image(), "intarsia default " + image.fallback()));
    }
    if (!outdated.canRebase()) {
      return List.of(new Remedy("To see why", "intarsia provenance " + outdated.image()));
    }
    if (image.newerStatus().state() == ReleaseState.WITHDRAWN) {
      return afterRollback(outdated.image());
    }
    String rebase = "intarsia rebase " + outdated.image() + " --onto " + outdated.newest();
    // Only --test-boot gets past a pin, but an image that is not known to boot may never pass it.
    String base = outdated.newest().split("@", 2)[0];
    String test =
        image.image().pinned() || boots(outdated.image()) || boots(base) ? " --test-boot" : "";
    return conflictsWithBase(image)
        ? List.of(
            new Remedy("To keep the files of " + outdated.image(), rebase + " --ours" + test),
            new Remedy("To take those of its base", rebase + " --theirs" + test))
        : List.of(new Remedy("To update " + it, rebase + test));
  }

  /** A rebase would not release what was withdrawn. */
  private static List<Remedy> afterRollback(String name) {
    String patch = "intarsia patch " + name;
    return List.of(
        new Remedy("To install the withdrawn update again", patch + " --retry"),
        new Remedy("To install only other updates", patch));
  }

  /** The image itself, or the ancestor that it waits for. */
  private ImageStatus firstToUpdate(String name) {
    ImageStatus image = image(name);
    for (int i = 0; i < images.size(); i++) {
      String waitsFor = Objects.requireNonNull(image.outdated()).waitsFor();
      ImageStatus parent = waitsFor == null ? null : images.get(waitsFor);
      if (parent == null || parent.outdated() == null) {
        break;
      }
      image = parent;
    }
    return image;
  }

  private boolean boots(String name) {
    ImageStatus image = images.get(name);
    return image != null && ImageCondition.BOOTS.selects(image);
  }

  private static boolean conflictsWithBase(ImageStatus image) {
    VersionStatus newer = image.newerStatus();
    VersionStatus.PatchStep step = newer.patchStep();
    return newer.conflicts() != null
        && newer.state().wasNeverReleased()
        && (step == null || step.kind() != VersionStatus.PatchStep.Kind.UPGRADE);
  }

  /** For an image that lacks updates, whatever has kept them from it. */
  public List<Remedy> ofMissingUpdates(String name) {
    ImageStatus image = image(name);
    OutdatedImage outdated = image.outdated();
    if (image.status().state() != ReleaseState.RELEASED) {
      return List.of(
          new Remedy(
              "To release it, so that it can be patched",
              "intarsia default " + name + "@" + image.image().defaultVersion()));
    }
    if (image.image().locked()) {
      return List.of(
          new Remedy("To unlock it, so that it can be patched", "intarsia unlock " + name));
    }
    if (outdated != null && (!outdated.canRebase() || conflictsWithBase(image))) {
      return ofOutdated(name);
    }
    VersionSummary newer = image.newer();
    ReleaseState update = image.newerStatus().state();
    if (newer != null && update.wasNeverReleased() && newer.status().conflicts() != null) {
      return List.of(
          new Remedy(
              "To correct the files with your own command",
              "intarsia edit " + newer.reference() + " --test-boot -- COMMAND"));
    }
    String patch = "intarsia patch " + name;
    if (update == ReleaseState.WITHDRAWN
        || image.status().omissions().stream()
            .anyMatch(each -> each.cause() == Omission.Cause.WITHDRAWN)) {
      return afterRollback(name);
    }
    PatchAttempt attempt = image.attempt();
    boolean isRejected =
        update == ReleaseState.REJECTED
            || (attempt != null && attempt.result() == PatchAttempt.Result.REJECTED);
    return List.of(
        isRejected || !image.status().problem().isEmpty()
            ? new Remedy(
                "To try again after fixing the cause", isRejected ? patch + " --retry" : patch)
            : new Remedy("To install the updates", patch));
  }

  /** Empty unless the findings are vulnerabilities of the default version, and some have a fix. */
  public List<Remedy> of(ScanFindings found) {
    ImageStatus image = images.get(found.image());
    return found.scanner().isEmpty()
            && found.isDefault()
            && image != null
            && ImageCondition.FIXABLE.selects(image)
        ? ofMissingUpdates(found.image())
        : List.of();
  }

  private ImageStatus image(String name) {
    return Objects.requireNonNull(images.get(name));
  }
}
