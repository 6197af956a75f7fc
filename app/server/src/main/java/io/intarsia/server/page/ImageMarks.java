package io.intarsia.server.page;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.backup.BackupDescription;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.OutdatedImage;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.overview.CloudOffers;
import io.intarsia.library.overview.ImageStatus;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.scan.ScanFindings;
import io.intarsia.server.alert.AlertRules;
import io.intarsia.server.alert.OutdatedText;
import io.intarsia.server.page.Mark.Command;
import io.intarsia.server.page.Mark.Level;
import io.intarsia.server.page.Mark.Link;
import io.intarsia.server.page.Mark.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The marks of the images on one page. They come only from what the user may read. */
public record ImageMarks(
    ImagePermissions permissions,
    Map<String, ImageStatus> statuses,
    Map<String, List<ScanFindings>> findings,
    CloudOffers cloud) {

  static ImageMarks of(Visit visit, List<String> images) throws IOException {
    return new ImageMarks(
        new ImagePermissions(visit.user()),
        visit.library().overview().statuses(),
        findings(visit, Set.copyOf(images)),
        offers(visit, images));
  }

  private static Map<String, List<ScanFindings>> findings(Visit visit, Set<String> images) {
    try {
      return visit.library().findings().list().stream()
          .filter(each -> each.isDefault() && images.contains(each.image()))
          .collect(Collectors.groupingBy(ScanFindings::image));
    } catch (IOException e) {
      return Map.of(); // the start page reports the damage
    }
  }

  static CloudOffers offers(Visit visit, List<String> images) {
    try {
      return visit.library().cloudOffers(images);
    } catch (IOException e) {
      DebugLog.ignored("cannot read the OpenStack images", e);
      return CloudOffers.NONE;
    }
  }

  /** The marks of an image, the most urgent first. A VM's backups have their own page. */
  public List<Mark> ofImage(String name) {
    ImageStatus image = statuses.get(name);
    if (image == null || image.isBackup()) {
      return Stream.concat(
              otherFindings(name, true), Stream.ofNullable(image == null ? null : pin(image)))
          .toList();
    }
    ImageReference reference = new ImageReference(name, image.image().defaultVersion());
    VersionMarks current = new VersionMarks(reference, image.status(), true, null);
    ScanFindings advisories =
        findings(name).filter(ImageMarks::isOfAdvisories).findAny().orElse(null);
    // Earlier releases recorded a scan's findings, but not its counts.
    boolean lacksCounts = advisories != null && image.status().scan() == null;
    List<@Nullable Mark> marks = new ArrayList<>();
    marks.add(current.release("", List.of(details(reference))));
    marks.add(newer(image));
    marks.add(patchProblem(image));
    marks.add(outdated(image));
    marks.add(
        lacksCounts
            ? null
            : current.scan(
                advisories == null ? List.of() : advisories.examples(),
                steps().ofMissingUpdates(name)));
    marks.addAll(otherFindings(name, lacksCounts).toList());
    marks.add(current.boot());
    marks.add(pin(image));
    marks.add(offer(name));
    return withoutRepeatedCommands(marks.stream().filter(Objects::nonNull).toList());
  }

  /** One cause can give an image several marks. Its remedy stands beside the first. */
  private static List<Mark> withoutRepeatedCommands(List<Mark> marks) {
    Set<Step> shown = new HashSet<>();
    List<Mark> result = new ArrayList<>();
    for (Mark mark : marks) {
      result.add(
          mark.withSteps(mark.steps().stream().filter(step -> !shown.contains(step)).toList()));
      shown.addAll(mark.steps());
    }
    return result;
  }

  /**
   * The marks of one version, without those that concern the whole image.
   *
   * @param versions those of its image
   */
  public List<Mark> ofVersion(VersionSummary version, List<VersionSummary> versions) {
    if (BackupDescription.isBackup(version.message())) {
      return List.of();
    }
    VersionMarks marks =
        new VersionMarks(
            version.reference(), version.status(), version.isDefault(), version.held());
    VersionSummary result = madeFrom(version, versions);
    Mark state =
        result == null ? marks.release("", stepsToRelease(version)) : marks.intermediate(result);
    List<Step> fixes =
        version.isDefault() && statuses.containsKey(version.image())
            ? steps().ofMissingUpdates(version.image())
            : List.of();
    return Stream.concat(
            Stream.ofNullable(state), Stream.of(marks.scan(List.of(), fixes), marks.boot()))
        .toList();
  }

  /** What {@code patch} has made of one of its own candidates; null for any other version. */
  private static @Nullable VersionSummary madeFrom(
      VersionSummary version, List<VersionSummary> versions) {
    if (version.status().state() != ReleaseState.CANDIDATE
        || version.status().patchStep() == null) {
      return null;
    }
    String name = version.reference().toString();
    return versions.reversed().stream()
        .filter(each -> each.status().patchStep() != null && name.equals(each.derivedFrom()))
        .findFirst()
        .orElse(null);
  }

  /** The marks of an image's newest version, if that is not the default. */
  List<Mark> ofNewer(String name, int number) {
    ImageStatus image = statuses.get(name);
    VersionSummary newer = image == null ? null : image.newer();
    return newer != null && newer.version() == number ? ofVersion(newer, List.of()) : List.of();
  }

  private @Nullable Mark newer(ImageStatus image) {
    VersionSummary newer = image.newer();
    if (newer == null) {
      return null;
    }
    List<Step> steps = new ArrayList<>(stepsToRelease(newer));
    steps.add(details(newer.reference()));
    return new VersionMarks(newer.reference(), newer.status(), false, newer.held())
        .release("update ", steps);
  }

  /** A version that a later one has superseded needs no command. */
  private List<Step> stepsToRelease(VersionSummary version) {
    ImageStatus image = statuses.get(version.image());
    VersionSummary newer = image == null ? null : image.newer();
    VersionStatus status = version.status();
    List<Step> steps = new ArrayList<>();
    boolean isNewest = newer != null && newer.version() == version.version();
    if (isNewest || version.isDefault()) {
      String release = "intarsia default " + version.reference();
      if (status.state() == ReleaseState.WITHDRAWN) {
        steps.add(new Command("To undo the rollback", release));
      } else if (status.state() == ReleaseState.CANDIDATE && status.conflicts() == null) {
        steps.add(new Command("To release it", release));
      } else if (isNewest && (status.patchStep() != null || status.conflicts() != null)) {
        steps.addAll(steps().ofMissingUpdates(version.image()));
      }
    }
    steps.addAll(NextSteps.evidence(version));
    return steps;
  }

  private static Link details(ImageReference version) {
    return new Link("Details of " + version, PageUrl.version(version.toString()));
  }

  private NextSteps steps() {
    return new NextSteps(statuses);
  }

  private @Nullable Mark pin(ImageStatus status) {
    ImageSummary image = status.image();
    if (!image.pinned()) {
      return null;
    }
    boolean mayEnd =
        status.status().state() == ReleaseState.RELEASED
            && permissions.has(AccessRight.WRITE, image.name(), image.owner(), image.details());
    String address = PageUrl.of("images", image.name(), image.defaultVersion(), "unpin").toString();
    return new Mark(
        "pin",
        Level.NOTE,
        "pinned",
        "%1$s is pinned to %1$s@%2$d, so new versions are held back, except those that patch releases. Without the pin, the next new version becomes the default."
            .formatted(image.name(), image.defaultVersion()),
        null,
        mayEnd ? List.of(new Mark.Button("End the pin", address)) : List.of());
  }

  /** The text can be any error message, which may name images that other users cannot read. */
  private @Nullable Mark patchProblem(ImageStatus image) {
    VersionStatus.PatchProblem problem = image.status().patchProblem();
    if (problem == null
        || problem.text().isEmpty()
        || (image.newerStatus().state() == ReleaseState.REJECTED && isAboutNewer(image, problem))) {
      return null;
    }
    ImageSummary summary = image.image();
    Principal user = permissions.principal();
    RecordAuthor by = problem.by();
    boolean seesText =
        user.administrator()
            || user.name().equals(summary.owner())
            || (by != null && by.name().equals(user.name()));
    List<Step> steps = new ArrayList<>(steps().ofMissingUpdates(summary.name()));
    steps.addAll(NextSteps.log(image));
    if (!problem.isFailure()) {
      steps.add(Link.manual("Incomplete runs", "reference/releases.md", "incomplete-runs"));
    }
    return new Mark(
        "patch",
        Level.PROBLEM,
        "not patched",
        "The last attempt to patch it "
            + (problem.isFailure() ? "failed" : "was incomplete")
            + (seesText ? ": " + problem.text() : "")
            + ".",
        problem.by(),
        steps);
  }

  /** Whether the problem only repeats the reason for the rejection. */
  private static boolean isAboutNewer(ImageStatus image, VersionStatus.PatchProblem problem) {
    return problem.text().contains(image.newerStatus().reason());
  }

  private @Nullable Mark outdated(ImageStatus image) {
    OutdatedImage outdated = image.outdated();
    if (outdated == null) {
      return null;
    }
    List<Step> steps = new ArrayList<>(steps().ofOutdated(outdated.image()));
    if (!outdated.hasHiddenParent()) {
      String text =
          outdated.waitsFor() == null ? "Changes in its base" : "State of " + outdated.waitsFor();
      steps.add(new Link(text, OutdatedPage.changes(outdated)));
    }
    return new Mark(
        "outdated",
        Level.WARNING,
        "outdated",
        outdated.image() + " " + OutdatedText.problem(outdated),
        null,
        steps);
  }

  private Stream<ScanFindings> findings(String name) {
    return findings.getOrDefault(name, List.of()).stream();
  }

  private static boolean isOfAdvisories(ScanFindings found) {
    return found.scanner().isEmpty();
  }

  private Stream<Mark> otherFindings(String name, boolean includesAdvisories) {
    return findings(name)
        .filter(each -> includesAdvisories || !isOfAdvisories(each))
        .map(each ->
            new Mark(
                "findings-" + each.key(),
                each.isAccepted() ? Level.QUIET : Level.PROBLEM,
                Shown.count(each.count()) + (each.count() == 1 ? " finding" : " findings"),
                AlertRules.of(each).subject() + " " + AlertRules.of(each).text(),
                null,
                List.of(new Link("Review the findings", PageUrl.of("findings", name)))));
  }

  private @Nullable Mark offer(String name) {
    CloudOffers.Offer offer = cloud.byImage().get(name);
    return offer == null
        ? null
        : new Mark(
            "cloud",
            Level.NOTE,
            "cloud: " + offer.visibility(),
            "OpenStack offers %s@%d as the %s image %s."
                .formatted(name, offer.version(), offer.visibility(), offer.id()),
            null,
            List.of(
                new Link(
                    "OpenStack guide", PageUrl.of("manual", "docs", "guides", "openstack.md"))));
  }
}
