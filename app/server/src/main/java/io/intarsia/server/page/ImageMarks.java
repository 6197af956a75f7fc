package io.intarsia.server.page;

import io.intarsia.bytes.debug.DebugLog;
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
      return otherFindings(name, true).toList();
    }
    VersionMarks current =
        new VersionMarks(
            new ImageReference(name, image.image().defaultVersion()), image.status(), true);
    ScanFindings advisories =
        findings(name).filter(ImageMarks::isOfAdvisories).findAny().orElse(null);
    // Earlier releases recorded a scan's findings, but not its counts.
    boolean lacksCounts = advisories != null && image.status().scan() == null;
    List<@Nullable Mark> marks = new ArrayList<>();
    marks.add(current.release(""));
    marks.add(newer(image));
    marks.add(patchProblem(image));
    marks.add(outdated(image));
    marks.add(
        lacksCounts
            ? null
            : current.scan(
                advisories == null ? List.of() : advisories.examples(), canPatch(image)));
    marks.addAll(otherFindings(name, lacksCounts).toList());
    marks.add(current.boot());
    marks.add(offer(name));
    return marks.stream().filter(Objects::nonNull).toList();
  }

  /** The marks of one version, without those that concern the whole image. */
  public static List<Mark> ofVersion(VersionSummary version) {
    return BackupDescription.isBackup(version.message())
        ? List.of()
        : new VersionMarks(version.reference(), version.status(), version.isDefault()).all();
  }

  /** The marks of an image's newest version, if that is not the default. */
  List<Mark> ofNewer(String name, int number) {
    ImageStatus image = statuses.get(name);
    VersionMarks newer = image == null || image.isBackup() ? null : newerVersion(image);
    return newer != null && Objects.equals(newer.version().version(), number)
        ? newer.all()
        : List.of();
  }

  private static @Nullable VersionMarks newerVersion(ImageStatus image) {
    VersionStatus.Entry newer = image.newer();
    return newer == null
        ? null
        : new VersionMarks(
            new ImageReference(image.image().name(), (int) newer.id().number()),
            newer.status(),
            false);
  }

  private static @Nullable Mark newer(ImageStatus image) {
    VersionMarks newer = newerVersion(image);
    Mark mark = newer == null ? null : newer.release("update ");
    if (newer == null || mark == null) {
      return null;
    }
    List<Step> steps = new ArrayList<>();
    OutdatedImage outdated = image.outdated();
    if (newer.status().conflicts() != null && outdated != null && outdated.canRebase()) {
      String rebase = OutdatedText.command(outdated) + " --test-boot";
      steps.add(new Command("To keep this image's files", rebase + " --ours"));
      steps.add(new Command("To take those of its base", rebase + " --theirs"));
    }
    steps.addAll(mark.steps());
    steps.add(
        new Link("Details of " + newer.version(), PageUrl.version(newer.version().toString())));
    return new Mark(mark.anchor(), mark.level(), mark.text(), mark.detail(), mark.by(), steps);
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
    String patch = "intarsia patch " + summary.name();
    List<Step> steps = new ArrayList<>();
    if (image.newerStatus().state() == ReleaseState.WITHDRAWN) {
      steps.add(new Command("To look for a newer update", patch));
      steps.add(new Command("To install the withdrawn update again", patch + " --retry"));
    } else {
      steps.add(new Command("To try again", patch));
    }
    if (seesText) {
      steps.add(new Link("Attempts and their logs", PageUrl.of("attempts", summary.name())));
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

  /**
   * It skips an image without a release, a rejected or withdrawn update, and the child of an
   * outdated parent.
   */
  private static boolean canPatch(ImageStatus image) {
    OutdatedImage outdated = image.outdated();
    return image.status().state() == ReleaseState.RELEASED
        && image.newerStatus().state() != ReleaseState.REJECTED
        && image.newerStatus().state() != ReleaseState.WITHDRAWN
        && (outdated == null || outdated.canRebase());
  }

  private static @Nullable Mark outdated(ImageStatus image) {
    OutdatedImage outdated = image.outdated();
    if (outdated == null) {
      return null;
    }
    List<Step> steps = new ArrayList<>();
    if (!outdated.canRebase()) {
      steps.add(new Command("To see why", OutdatedText.command(outdated)));
    } else if (canPatch(image)) {
      steps.add(new Command("To update it", "intarsia patch " + outdated.image()));
    }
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
