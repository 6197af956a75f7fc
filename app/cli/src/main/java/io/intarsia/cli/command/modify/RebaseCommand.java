package io.intarsia.cli.command.modify;

import io.intarsia.cli.command.BackendArguments;
import io.intarsia.cli.command.DiskServingCommand;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.status.ShortList;
import io.intarsia.live.LiveImages;
import io.intarsia.maintain.cache.PackageCache;
import io.intarsia.maintain.rebase.DerivedImages;
import io.intarsia.maintain.rebase.Rebase;
import io.intarsia.maintain.rebase.RebaseRequest;
import io.intarsia.maintain.rebase.RebaseResult;
import io.intarsia.maintain.rebase.merge.Conflict;
import io.intarsia.maintain.system.Systems;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

public final class RebaseCommand extends DiskServingCommand {
  private final Argument<ImageReference> image = optionalVersion("The derived image to update.");
  private final Argument<ImageReference> onto =
      option(
          "--onto", "BASE[@V]", Converters::image, "The version of the base image to rebase onto.");
  private final Argument<String> derivedFrom =
      option(
          "--derived-from",
          "BASE",
          Converters::name,
          "Rebase every image that is derived from an outdated version of BASE.");
  private final Argument<Boolean> ours =
      flag(
          "--ours",
          "Resolve conflicts by keeping the derived image's copy, and accept that it lacks changes"
              + " of the base.");
  private final Argument<Boolean> theirs =
      flag("--theirs", "Resolve conflicts by taking the base image's copy.");
  private final Argument<String> command =
      option(
          "--resolve",
          "COMMAND",
          "Resolve conflicts by running COMMAND. Like 'git merge-file', COMMAND receives three"
              + " copies of the file: the derived image's, the old base's and the new base's."
              + " COMMAND must write the result to the first copy.");
  private final Argument<Boolean> dryRun =
      flag("--dry-run", "Show what would be done without changing anything.");
  private final Argument<Boolean> online =
      flag(
          "--online",
          "Let the package manager use the network, for example to upgrade packages that the base"
              + " image does not have.");
  private final Argument<Boolean> allowRemovals =
      flag("--allow-removals", "Allow removing packages that are incompatible with the new base.");
  private final Argument<String> message = messageOption();
  private final Argument<Boolean> keepDefault = keepDefaultFlag();
  private final Argument<Boolean> testBoot = flag(BootGate.OPTION, BootGate.HELP);

  public RebaseCommand(Intarsia program) {
    super(
        program,
        "Apply a base image's updates to a derived image.",
        "The result is stored as a new version of the derived image. To upgrade packages, Intarsia"
            + " runs apt, dnf, yum or zypper inside the image. The updated packages come from the"
            + " base image, not from the network. The image keeps its host name, keys and logs.",
        "A conflict occurs when a file has changed in both images, except on separate lines of a"
            + " text file. By default, the derived image's copy is kept, the new version does not"
            + " become the default, and the exit status is 1. To resolve conflicts, use --ours,"
            + " --theirs or --resolve. If the image keeps a package that it does not hold, or a"
            + " boot loader, instead of the base's, the version is released, and the exit status is"
            + " 5.",
        "If the rebase undoes a rollback, or the image's default changes"
            + " meanwhile, the result does not become the default, and the exit status is 1. With a"
            + " server as the store, the rebase runs on this host, and only the changes are sent.");
    runsPrograms();
    examples(
        "intarsia rebase web --onto debian --dry-run",
        "intarsia rebase web --onto debian@2 --resolve \"git merge-file\"",
        "intarsia rebase --derived-from debian --keep-default");
  }

  private Conflict.@Nullable Resolution resolution() {
    if (ours.get()) {
      return Conflict.Resolution.OURS;
    }
    if (theirs.get()) {
      return Conflict.Resolution.THEIRS;
    }
    return command.isAbsent() ? null : Conflict.Resolution.COMMAND;
  }

  @Override
  protected void check() {
    refuseIf(
        (ours.get() ? 1 : 0) + (theirs.get() ? 1 : 0) + (command.isAbsent() ? 0 : 1) > 1,
        "--ours, --theirs and --resolve are mutually exclusive");
    boolean isOne = !image.isAbsent() && !onto.isAbsent() && derivedFrom.isAbsent();
    boolean isMany = image.isAbsent() && onto.isAbsent() && !derivedFrom.isAbsent();
    refuseIf(
        !isOne && !isMany,
        "specify an image and its base, as in 'rebase web --onto debian', or use"
            + " --derived-from alone");
  }

  @Override
  protected List<String> namedImages() {
    return image.isAbsent() ? List.of() : List.of(image.get().name());
  }

  @Override
  protected LibraryServices open() throws IOException {
    return program.stores().withLocalClones(super.open());
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    BootGate gate = new BootGate(program, library, testBoot.get(), keepDefault.get());
    RebaseRequest request =
        new RebaseRequest(
            resolution(),
            command.orNull(),
            message.orNull(),
            gate.hold(),
            dryRun.get(),
            online.get(),
            allowRemovals.get());

    try (LiveImages images = new LiveImages(library);
        PackageCache cache =
            new PackageCache(derivedFrom.isAbsent() ? null : BackendArguments.temporary(program))) {
      Systems systems = systems(library, images).withCache(cache);
      return gate.status(
          derivedFrom.isAbsent()
              ? runOne(library, new Rebase(systems), request, gate)
              : runAll(library, new DerivedImages(systems, keepDefault.get()), request, gate));
    }
  }

  private void settleDefault(BootGate gate, @Nullable RebaseResult result) throws IOException {
    CheckInResult version = result == null ? null : result.version();
    if (result != null && version != null) {
      version.warnings().forEach(program::note);
      String obstacle = obstacle(result, version);
      if (obstacle == null) {
        gate.admit(version);
      } else {
        gate.refuse(obstacle);
      }
    }
  }

  private @Nullable String obstacle(RebaseResult result, CheckInResult version) {
    if (!Conflict.openPaths(result.conflicts()).isEmpty()) {
      return "%s@%d was not made the default, because it has unresolved conflicts; repeat the rebase with --ours, --theirs or --resolve"
          .formatted(version.image(), version.version());
    }
    if (result.overtaken() != null || result.withdrawn().isEmpty() || keepDefault.get()) {
      return result.overtaken();
    }
    return "%1$s@%2$d was not made the default, because it would undo a rollback; to release it anyway, run 'intarsia default %1$s@%2$d'"
        .formatted(version.image(), version.version());
  }

  private int runOne(LibraryServices library, Rebase rebase, RebaseRequest request, BootGate gate)
      throws IOException {

    RebaseResult result = rebase.run(image.get(), onto.get(), request, program.progress());
    warn(library, result);
    printReport(
        isRoutine(result), () -> RebaseJson.of(result), text -> RebaseReport.text(text, result));
    settleDefault(gate, result);
    return status(result);
  }

  /** Damage takes precedence over conflicts. */
  private static int status(@Nullable RebaseResult result) {
    return result == null
        ? ExitStatus.FAILED
        : Math.max(
            ExitStatus.of(result.version()),
            result.hasOpenConflicts() ? ExitStatus.FAILED : ExitStatus.DONE);
  }

  private boolean isRoutine(RebaseResult result) {
    return !dryRun.get() && !result.hasOpenConflicts();
  }

  /** Precedes the report, so that a JSON document includes the warnings. */
  private void warn(LibraryServices library, RebaseResult result) throws IOException {
    program.gaps().addAll(result.gaps());
    if (!result.withdrawn().isEmpty()) {
      program.note(
          "this rebase of %s brings back what was rolled back: %s"
              .formatted(result.image(), ShortList.of(result.withdrawn())));
    }
    unexamined(library)
        .of(ImageReference.parse(result.image()))
        .of(ImageReference.parse(result.onto()))
        .warn();
  }

  private int runAll(
      LibraryServices library, DerivedImages derived, RebaseRequest request, BootGate gate)
      throws IOException {
    int[] worst = {ExitStatus.DONE};
    try (JsonOutput json = json();
        TextOutput text = text()) {
      if (program.json()) {
        json.array();
      }
      derived.run(
          derivedFrom.get(),
          request,
          program.progress(),
          outcome -> {
            RebaseResult result = outcome.result();
            worst[0] = Math.max(worst[0], status(result));
            if (result != null) {
              warn(library, result);
            }
            if (program.json()) {
              json.add(RebaseJson.of(outcome, program.gaps().accepted()));
            } else if (result == null) {
              program.note(outcome.image() + " was not rebased: " + outcome.problem());
            } else if (!program.isQuiet() || !isRoutine(result)) {
              RebaseReport.text(text, result);
            }
            settleDefault(gate, result);
          });
      if (program.json()) {
        json.endArray();
      }
    }
    return worst[0];
  }
}
