package io.intarsia.server.page;

import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.PatchInputs;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.command.notify.Alert;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.overview.ImageStatus;
import io.intarsia.library.scan.ScanFindings;
import io.intarsia.server.alert.ImageRemedies;
import io.intarsia.server.page.Mark.Command;
import io.intarsia.server.page.Mark.Link;
import io.intarsia.server.page.Mark.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The commands and links that pages show beside a problem.
 *
 * @param images those that the user may read
 */
public record NextSteps(Map<String, ImageStatus> images) {
  private static final int MAX_FILES = 5;

  public List<Step> ofOutdated(String name) {
    return commands(new ImageRemedies(images).ofOutdated(name));
  }

  List<Step> ofMissingUpdates(String name) {
    return commands(new ImageRemedies(images).ofMissingUpdates(name));
  }

  public List<Step> of(ScanFindings found) {
    return commands(new ImageRemedies(images).of(found));
  }

  private static List<Step> commands(List<ImageRemedies.Remedy> remedies) {
    return remedies.stream()
        .<Step>map(each -> new Command(each.purpose(), each.command()))
        .toList();
  }

  /** The links beside an alert, which has its own command. */
  public List<Step> links(Alert alert) {
    ImageStatus image = alert.kind() == Alert.Kind.PATCH ? images.get(alert.subject()) : null;
    if (image == null) {
      return List.of();
    }
    VersionSummary newer = image.newer();
    return Stream.concat(
            newer == null || !newer.status().state().wasNeverReleased()
                ? Stream.empty()
                : conflicts(newer).stream(),
            log(image).stream())
        .toList();
  }

  /** The log of the attempt that has left an image with its problem. */
  static List<Step> log(ImageStatus image) {
    PatchAttempt attempt = image.attempt();
    return attempt == null ? List.of() : List.of(log(image.image().name(), attempt.id()));
  }

  private static Link log(String image, String attempt) {
    return new Link("Log of the attempt", PageUrl.of("attempts", image, attempt));
  }

  /** What shows why a version was not released: its conflicts, and the log of its attempt. */
  static List<Step> evidence(VersionSummary version) {
    List<Step> links = new ArrayList<>(conflicts(version));
    VersionStatus.PatchStep step = version.status().patchStep();
    PatchInputs inputs = step == null ? null : step.inputs();
    if (inputs != null && version.status().state().wasNeverReleased()) {
      links.add(log(version.image(), inputs.attempt()));
    }
    return links;
  }

  /**
   * Compares the image's copy of each file with that of the new base, or of the updated package.
   */
  private static List<Step> conflicts(VersionSummary version) {
    VersionStatus.Conflicts conflicts = version.status().conflicts();
    String parent = version.derivedFrom();
    if (conflicts == null || parent == null) {
      return List.of();
    }
    VersionStatus.PatchStep step = version.status().patchStep();
    boolean isUpgrade = step != null && step.kind() == VersionStatus.PatchStep.Kind.UPGRADE;
    int ours = step == null ? version.version() : step.from();
    String[] theirs = (isUpgrade ? version.reference().toString() : parent).split("@", 2);
    return conflicts.paths().stream()
        .limit(MAX_FILES)
        .<Step>map(path ->
            new Link(
                "Both sides of " + path,
                PageUrl.of("compare", version.image(), ours, theirs[0], theirs[1], "lines")
                    .path(path)))
        .toList();
  }
}
