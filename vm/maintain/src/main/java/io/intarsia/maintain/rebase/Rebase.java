package io.intarsia.maintain.rebase;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.Ancestor;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.release.HoldReason;
import io.intarsia.live.CommitRequest;
import io.intarsia.live.LiveImages;
import io.intarsia.live.TemporaryImage;
import io.intarsia.maintain.edit.BootGuard;
import io.intarsia.maintain.edit.NextVersion;
import io.intarsia.maintain.patch.RollbackCheck;
import io.intarsia.maintain.rebase.boot.AdditionalModules;
import io.intarsia.maintain.rebase.boot.BootUpdate;
import io.intarsia.maintain.rebase.boot.GeneratedFiles;
import io.intarsia.maintain.rebase.boot.Kernels;
import io.intarsia.maintain.rebase.changes.ChangeAccount;
import io.intarsia.maintain.rebase.layout.HiddenFiles;
import io.intarsia.maintain.rebase.merge.Conflict;
import io.intarsia.maintain.rebase.merge.ConflictCommand;
import io.intarsia.maintain.rebase.merge.MergeApplier;
import io.intarsia.maintain.rebase.merge.MergePlan;
import io.intarsia.maintain.rebase.merge.Migrations;
import io.intarsia.maintain.rebase.merge.PackageFiles;
import io.intarsia.maintain.rebase.merge.TextMerge;
import io.intarsia.maintain.rebase.merge.ThreeTrees;
import io.intarsia.maintain.rebase.merge.TreeMerge;
import io.intarsia.maintain.rebase.packages.ExcludedPackages;
import io.intarsia.maintain.rebase.packages.PackageChange;
import io.intarsia.maintain.rebase.packages.PackageUpgrade;
import io.intarsia.maintain.system.BadChangeException;
import io.intarsia.maintain.system.HostKeys;
import io.intarsia.maintain.system.OpenSystem;
import io.intarsia.maintain.system.Systems;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies the changes between two versions of a base to an image derived from it. */
public final class Rebase {
  private final Systems systems;
  private final LibraryServices library;
  private final LiveImages images;

  public Rebase(Systems systems) {
    this.systems = systems;
    this.library = systems.library();
    this.images = systems.images();
  }

  /**
   * Merges the base's changes into a new version, derived from the new base.
   *
   * @throws BadChangeException if the base's changes would break the image
   * @throws LibraryException if the image is not derived from that base
   */
  public RebaseResult run(
      ImageReference image, ImageReference base, RebaseRequest request, Progress progress)
      throws IOException {
    return run(image, null, base, request, progress);
  }

  /**
   * Merges the changes between two versions into an image.
   *
   * @param oldBase null for the version of the base from which the image is derived
   */
  public RebaseResult run(
      ImageReference image,
      @Nullable ImageReference oldBase,
      ImageReference base,
      RebaseRequest request,
      Progress progress)
      throws IOException {
    NextVersion next =
        request.dryRun() ? null : NextVersion.begin(library, images, resolve(image).name());
    ImageReference ours = resolve(image);
    ImageReference theirs = resolve(base);
    ImageReference mergeBase = oldBase != null ? oldBase : mergeBase(ours, theirs, progress);
    if (mergeBase.equals(theirs)) {
      String current = theirs.toString();
      return new RebaseResult(
          ours.toString(),
          current,
          current,
          null,
          0,
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          null,
          List.of());
    }
    // patch does its own check, since its package updates may still replace what was withdrawn.
    RollbackCheck rollbacks =
        request.patchStep() == null ? new RollbackCheck(library, ours.name(), theirs) : null;
    try (ThreeTrees trees = ThreeTrees.open(library, mergeBase, ours, theirs)) {
      progress.begin("comparing " + mergeBase + ", " + ours + " and " + theirs, -1);
      PackageUpgrade packages = PackageManagers.upgrade(trees, request.resolution());
      PackageFiles packageFiles = packages.files();
      GeneratedFiles generated = new GeneratedFiles(trees);
      TextMerge texts = new TextMerge(trees);
      RebaseGaps gaps = new RebaseGaps(ours.name(), request);
      MergePlan plan = plan(trees, packageFiles, generated, texts, request, progress);
      progress.end();
      Migrations steps =
          Migrations.of(
              GeneratedFiles.select(plan, false),
              trees.commonFiles(),
              trees.ourFiles(),
              trees.theirFiles());
      ChangeAccount account =
          ChangeAccount.ofRebase(
              trees,
              new ChangeAccount.Merge(
                  plan, steps.after().paths(), packageFiles::has, request.resolution()));
      Outcome outcome =
          apply(trees, plan, steps, account, generated, packages, gaps, request, next, progress);
      Consumer<String> warn = note -> progress.note(ours + ": " + note);
      gaps.addPackages(packages, outcome.packages, ExcludedPackages.of(trees.ourFiles()), warn);
      packages.warnings(outcome.packages).forEach(warn);
      packages.merges().warnings(outcome.packages).forEach(warn);
      CheckInResult version = outcome.version;
      List<Conflict> conflicts =
          version == null
              ? account.plannedConflicts()
              : account.check(new ImageReference(version.image(), version.version()), warn);
      List<String> withdrawn = rollbacks == null ? List.of() : outcome.undone(rollbacks);
      String overtaken =
          version == null || outcome.hold == null
              ? null
              : outcome.hold.settle(version, conflicts, !withdrawn.isEmpty());
      return new RebaseResult(
          ours.toString(),
          mergeBase.toString(),
          theirs.toString(),
          version,
          (long) plan.removals().size() + plan.changes().size(),
          texts.merged(),
          outcome.packages,
          conflicts,
          packages.merges().conflicts(outcome.packages),
          withdrawn,
          overtaken,
          gaps.list());
    }
  }

  private record Outcome(
      @Nullable CheckInResult version, List<PackageChange> packages, @Nullable ConflictHold hold) {
    List<String> undone(RollbackCheck rollbacks) throws IOException {
      return version == null
          ? rollbacks.undoneBy(
              packages.stream().map(each -> each.name() + " " + each.to()).toList())
          : rollbacks.undoneBy(new ImageReference(version.image(), version.version()));
    }
  }

  private static MergePlan plan(
      ThreeTrees trees,
      PackageFiles packages,
      GeneratedFiles generated,
      TextMerge texts,
      RebaseRequest request,
      Progress progress)
      throws IOException {
    TreeMerge merge =
        new TreeMerge(trees, packages, request.resolution() == Conflict.Resolution.THEIRS);
    MergePlan plan = generated.withoutFalseConflicts(merge.run());
    Stream.concat(trees.translation().warnings().stream(), merge.warnings().stream())
        .forEach(warning -> progress.note(trees.ours() + ": " + warning));
    String command = request.command();
    if (command == null) {
      return texts.resolve(plan);
    }
    return request.dryRun() ? plan : new ConflictCommand(command, trees).resolve(plan);
  }

  /**
   * Merges files first, so that packages see the base's accounts, settings and sources. Only {@link
   * Migrations} and boot files wait.
   */
  private Outcome apply(
      ThreeTrees trees,
      MergePlan plan,
      Migrations steps,
      ChangeAccount account,
      GeneratedFiles generated,
      PackageUpgrade upgrade,
      RebaseGaps gaps,
      RebaseRequest request,
      @Nullable NextVersion next,
      Progress progress)
      throws IOException {
    ImageReference ours = trees.ours();
    try (TemporaryImage live = images.createTemporary("rebase-" + ours.name(), ours, null)) {
      List<PackageChange> packages;
      BootGuard guard = BootGuard.of(images, live);
      OpenSystem mounted =
          systems.open(live.name(), Systems.Scope.forPackages(trees.common(), trees.theirs()));
      try (mounted) {
        requireMounted(trees, plan, mounted);
        account.unlock(mounted.files());
        HiddenFiles hidden = new HiddenFiles(mounted);
        AdditionalModules modules = new AdditionalModules(mounted.files());
        HostKeys hostKeys = new HostKeys(mounted.files());
        BootUpdate boot = new BootUpdate(trees, generated, mounted, progress, gaps::addPath);
        upgrade.beforeMerge(mounted);
        MergeApplier applier = new MergeApplier(trees.theirFiles());
        applier.run(steps.before(), mounted.files(), progress);
        packages = upgrade.run(mounted, steps.before(), request.upgradeOptions(), progress);
        applier.runWithoutReplacing(steps.after(), mounted.files(), progress);
        if (!request.dryRun()) {
          Consumer<String> warn = warning -> progress.note(ours + ": " + warning);
          account.restore(
              mounted.files(), packages.stream().map(PackageChange::name).toList(), warn);
          hostKeys.restore(warn);
          boot.run(plan, !packages.isEmpty(), request.upgradeOptions());
          hidden.requireUnchanged();
          modules.requireInNewKernels(trees);
          mounted.requireBootable();
          mounted.relabel(warn);
          account.lock(mounted.files());
        }
      } finally {
        mounted.requireNoLostWrites();
      }
      guard.requireStillBootable();
      if (next == null) {
        return new Outcome(null, packages, null);
      }
      ConflictHold hold = ConflictHold.begin(next, request);
      String message = request.message();
      CommitRequest commit =
          new CommitRequest(
                  null,
                  message == null ? ours + " rebased onto " + trees.theirs() : message,
                  trees.theirs(),
                  /* keepDefault= */ true)
              .withPatchStep(request.patchStep())
              .withRelease(
                  ReleaseRequest.of(
                      Objects.requireNonNullElse(request.hold(), HoldReason.Cause.REBASE), false));
      return new Outcome(next.commit(live, commit, progress), packages, hold);
    }
  }

  /** Fails unless the changes can reach the file systems on which the guest looks for them. */
  private static void requireMounted(ThreeTrees trees, MergePlan plan, OpenSystem mounted)
      throws IOException {
    if (!Kernels.of(trees.commonFiles()).equals(Kernels.of(trees.theirFiles()))
        && trees.hasUnmountedKernels()) {
      throw new BadChangeException(
          "the base image has a new kernel, but the image does not mount the EFI system partition"
              + " from which it boots; add that partition to its /etc/fstab with 'intarsia edit'");
    }
    for (String directory : trees.ourSystem().layout().otherFileSystems().keySet()) {
      if (plan.paths().stream().anyMatch(path -> path.startsWith(directory + "/"))
          && !mounted.hasMounted(directory)) {
        throw new LibraryException(
            Stream.concat(
                    Stream.of(
                        "the base image has changes in " + directory + ", which cannot be mounted"),
                    mounted.notes().stream())
                .collect(Collectors.joining("; ")));
      }
    }
  }

  /** Resolves a reference to an explicit version number. */
  private ImageReference resolve(ImageReference version) throws IOException {
    VersionSummary summary = library.show(version).summary();
    return new ImageReference(summary.image(), summary.version());
  }

  /** Within one image, only an ancestor that both versions have can be the base of a merge. */
  private List<Ancestor> ancestors(ImageReference image, ImageReference base) throws IOException {
    List<Ancestor> ancestors = new ArrayList<>(library.ancestors(image));
    if (image.name().equals(base.name())) {
      List<Ancestor> ofBase = library.ancestors(base);
      for (VersionSummary each : library.versions(image.name())) {
        Ancestor candidate = new Ancestor(each.image(), each.version(), false);
        if (each.held() != null && !each.reference().equals(base) && !ofBase.contains(candidate)) {
          ancestors.remove(candidate);
        }
      }
    }
    return ancestors;
  }

  /** The version of the base image from which the image was derived. */
  private ImageReference mergeBase(ImageReference image, ImageReference base, Progress progress)
      throws IOException {
    boolean wasRemoved = false;
    for (Ancestor ancestor : ancestors(image, base)) {
      if (ancestor.image().equals(base.name()) && !ancestor.removed()) {
        Integer onto = base.version();
        if (onto != null && onto < ancestor.version()) {
          throw new LibraryException(
              image
                  + " is derived from "
                  + ancestor
                  + " and cannot be rebased onto an older version of that base image");
        }
        if (wasRemoved) {
          progress.note(
              image
                  + " is derived from a removed version of "
                  + base.name()
                  + ", so the changes between "
                  + ancestor
                  + " and that version count as the image's own; try to recover it with 'intarsia"
                  + " undelete'");
        }
        return new ImageReference(ancestor.image(), ancestor.version());
      }
      wasRemoved |= ancestor.image().equals(base.name());
    }
    throw new LibraryException(
        wasRemoved
            ? image
                + " is derived from a removed version of "
                + base.name()
                + "; try to recover that version with 'intarsia undelete'"
            : image
                + " is not derived from a version of "
                + base.name()
                + "; run 'intarsia provenance "
                + image
                + "' to see its ancestors, or record its base image with 'checkin --derived-from'");
  }
}
