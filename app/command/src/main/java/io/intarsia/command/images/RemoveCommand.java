package io.intarsia.command.images;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.MirrorBaseGuard;
import io.intarsia.command.report.GcReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.history.ArrivalRetention;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.RemoveResult;
import io.intarsia.library.history.Retention;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.maintenance.GcResult;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveService;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

public final class RemoveCommand extends LibraryCommand {
  private final Argument<ImageReference> image =
      parameter(
          "NAME[@V]",
          Converters::image,
          "The version to remove, or its ID or SHA-256. You can omit @V only if the image has a"
              + " single version. With --all or the --keep options, give NAME alone.");

  private final Argument<Boolean> all =
      flag("--all", "Remove all versions of NAME, including the default version.");
  private final Supplier<Retention> retention = retentionOptions();
  private final Argument<Boolean> byArrival =
      flag(
          "--by-arrival",
          "Make the --keep options use the time at which each version arrived in this store,"
              + " instead of its creation time. A client that pushes versions cannot forge the"
              + " arrival time.");
  private final Argument<Duration> within =
      option(
          "--keep-within",
          "TIME",
          Durations::parseRetention,
          "With --by-arrival: keep every version that arrived within TIME of the newest version,"
              + " such as 30d or 8w. A plain number counts days.");
  private final Argument<Boolean> purge =
      flag(
          "--purge",
          "Let the next gc free the data even during undelete.days or the grace period of a backup."
              + " This also works on versions that you removed earlier.");
  private final Argument<Boolean> dryRun =
      flag("--dry-run", "Show what would be removed and how much space gc would eventually free.");

  public RemoveCommand(Intarsia program) {
    super(
        program,
        "Remove versions of an image.",
        "Removes one version or, with --all, every version. Alternatively, use the --keep options"
            + " to define a retention policy. A version is kept if at least one --keep option"
            + " selects it. Protected versions are never removed.",
        "'undelete' can recover a version for 7 days, or as long as undelete.days says; then 'gc'"
            + " frees its space. With --purge, the next gc does, and so it does for the --keep"
            + " options if space is short. Set gc.auto with 'intarsia config' to run gc"
            + " automatically. Version numbers are never reused.",
        "The --keep options spare a version that a derived image needs for 'rebase'. If you remove"
            + " it explicitly, a warning names that image, and gc does not run automatically.");
    examples(
        "intarsia remove debian@1",
        "intarsia remove debian --keep-last 3 --dry-run",
        "intarsia remove debian --keep-daily 7 --keep-weekly 4 --keep-monthly 12",
        "intarsia remove debian --all");
  }

  private boolean hasKeepOption() {
    return !retention.get().equals(Retention.NOTHING) || !within.isAbsent();
  }

  private RemoveResult remove(LibraryServices library) throws IOException {
    if (byArrival.get()) {
      ArrivalRetention policy = new ArrivalRetention(retention.get(), within.orElse(Duration.ZERO));
      return byArrival(library, image.get().name(), policy, dryRun.get());
    }
    if (!all.get() && !hasKeepOption()) {
      return library.remove(image.get(), dryRun.get());
    }
    return library.removeAllBut(image.get().name(), retention.get(), dryRun.get());
  }

  private static RemoveResult byArrival(
      LibraryServices library, String name, ArrivalRetention policy, boolean dryRun)
      throws IOException {
    RemoveResult plan =
        library.recovery().planByArrival(name, policy.periods(), policy.within().toSeconds());
    for (int version : plan.versions()) {
      ImageReference expired = new ImageReference(name, version);
      if (dryRun) {
        library.remove(expired, true); // checks the permission
      } else {
        library.recovery().removeWithGrace(expired);
      }
    }
    return new RemoveResult(name, plan.versions(), dryRun, plan.warnings(), List.of());
  }

  private RemoveResult purge(LibraryServices library) throws IOException {
    String name = image.get().name();
    Integer number = image.get().version();
    Set<Integer> numbers = new TreeSet<>();
    RemoveResult removed = new RemoveResult(name, List.of(), dryRun.get(), List.of(), List.of());
    if (all.get() || number != null) {
      library.removed(name).stream()
          .map(VersionSummary::version)
          .filter(each -> number == null || number.equals(each))
          .forEach(numbers::add);
    }
    if (numbers.isEmpty()
        || (all.get() && library.list().stream().map(ImageSummary::name).anyMatch(name::equals))) {
      removed = remove(library);
      name = removed.image();
      numbers.addAll(removed.versions());
    }
    if (!dryRun.get()) {
      library.recovery().purge(name, List.copyOf(numbers));
    }
    return new RemoveResult(
        name, List.copyOf(numbers), dryRun.get(), removed.warnings(), removed.neededBases());
  }

  /** A live image keeps its data without its backing version, but cannot be booted. */
  private void warnOfVms(LibraryServices library, RemoveResult result) throws IOException {
    Set<String> removed = new TreeSet<>();
    result.versions().forEach(number -> removed.add(result.image() + "@" + number));
    try (LiveService live = LiveService.of(library)) {
      for (LiveImage each : live.list()) {
        String base = each.base();
        if (each.vm() != null && base != null && removed.contains(base)) {
          program.note(
              "%1$s backs the VM '%2$s', which cannot be started without it; keep the version, or run 'intarsia commit %2$s NEW_IMAGE'"
                  .formatted(base, each.name()));
        }
      }
    }
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    if (!dryRun.get()) {
      MirrorBaseGuard.protect(library, program);
    }
    RemoveResult result = purge.get() ? purge(library) : remove(library);
    result.warnings().forEach(program::note);
    boolean isBaseNeeded = !result.neededBases().isEmpty();
    if (program.stores().server() == null && !result.versions().isEmpty()) {
      warnOfVms(library, result);
      isBaseNeeded |= MirrorBaseGuard.warn(library, program);
    }
    // An automatic gc would leave no time to act on the warning about a needed base.
    GcResult gc =
        dryRun.get() ? estimateGc(library, result) : isBaseNeeded ? null : gcIfDue(library);
    printReport(
        !dryRun.get(),
        () -> new RemoveJson(result.image(), result.versions(), result.dryRun(), gc),
        text -> {
          text(text, result);
          if (gc != null) {
            GcReport.text(text, gc);
          }
        });
    return ExitStatus.DONE;
  }

  public static void text(TextOutput text, RemoveResult result) throws IOException {
    for (int version : result.versions()) {
      text.line((result.dryRun() ? "would remove " : "removed ") + result.image() + "@" + version);
    }
  }

  /** Estimates what gc would free. Returns null if that fails, for example on a read-only store. */
  private @Nullable GcResult estimateGc(LibraryServices library, RemoveResult result) {
    try {
      return library.gcWithout(result.image(), result.versions(), program.progress());
    } catch (IOException e) {
      program.note("cannot estimate how much space would be freed: " + e.getMessage());
      return null;
    }
  }

  @Override
  protected void check() {
    refuseIf(
        byArrival.get() ? !hasKeepOption() : !within.isAbsent(),
        byArrival.get()
            ? "--by-arrival requires a --keep option"
            : "--keep-within requires --by-arrival");
    refuseIf(all.get() && hasKeepOption(), "--all cannot be used with the --keep options");
    refuseIf(
        (all.get() || hasKeepOption()) && image.get().hasVersion(),
        "--all and the --keep options apply to a whole image; omit the @V");
  }

  /// @param versions the versions that were, or would be, removed
  /// @param gc the result of gc, if `gc.auto` triggered it; with `--dry-run`, what gc would free
  ///   afterwards
  private record RemoveJson(
      String image, List<Integer> versions, boolean dryRun, @Nullable GcResult gc) {}
}
