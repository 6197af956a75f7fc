package io.intarsia.command.offsite;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.MirrorBaseGuard;
import io.intarsia.command.RetentionOptions;
import io.intarsia.command.images.RemoveCommand;
import io.intarsia.command.report.GcReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Durations;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.SafetyImage;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.RemoveResult;
import io.intarsia.library.history.Retention;
import io.intarsia.library.maintenance.GcResult;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code intarsia expire}: retention for a store that receives pushes. */
public final class ExpireCommand extends LibraryCommand {
  private final Argument<Duration> within =
      option(
          "--keep-within",
          "TIME",
          Durations::parseRetention,
          "Keep every version that arrived within TIME of the newest version of its image, such as"
              + " 30d or 8w. A plain number counts days.");
  private final RetentionOptions retention = retentionOptions();
  private final Argument<Boolean> dryRun =
      flag("--dry-run", "Show what would be removed, but change nothing.");

  public ExpireCommand(Intarsia program) {
    super(
        program,
        "Apply a retention policy to all images of an off-site store.",
        "Runs 'remove --by-arrival' for every image, and then 'gc'. The --keep options use the time"
            + " at which each version arrived in this store, which a client cannot forge. A history"
            + " that arrived on one day is kept according to its creation times.",
        "This includes images that are not VM backups. Locked images and the safety backups of"
            + " 'restore --replace' are skipped. Unless the store is short of space, 'undelete' can"
            + " recover a version for 7 days (undelete.days).",
        "An image that fails does not stop the others, and the exit status is then 1.");
    examples(
        "intarsia expire --keep-within 30d --keep-monthly 12 --dry-run",
        "intarsia expire --keep-within 30d --keep-monthly 12");
  }

  @Override
  protected void check() {
    refuseIf(
        retention.get().equals(Retention.NOTHING) && within.isAbsent(),
        "specify at least one --keep option");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    if (dryRun.get()) {
      MirrorBaseGuard.warn(library, program);
    } else {
      MirrorBaseGuard.protect(library, program);
    }
    List<RemoveResult> results = new ArrayList<>();
    int status = ExitStatus.DONE;
    for (ImageSummary image : library.list()) {
      if (image.locked()) {
        program.note(image.name() + " is locked, so none of its versions are removed");
        continue;
      }
      if (SafetyImage.isNamed(image.name())) {
        program.hint(image.name() + " holds safety backups, so none of its versions are removed");
        continue;
      }
      if (image.versions() == 1) {
        continue; // the newest version never expires
      }
      try {
        results.add(expire(library, image.name()));
        results.getLast().warnings().forEach(program::note);
      } catch (InterruptedIOException e) {
        throw e;
      } catch (IOException e) {
        program.note(image.name() + ": " + e.getMessage());
        status = ExitStatus.FAILED;
      }
    }
    results.removeIf(each -> each.versions().isEmpty());
    GcResult gc = null;
    try {
      gc = dryRun.get() ? null : recorded(library, "", () -> library.gc(false, program.progress()));
    } finally {
      print(results, gc);
    }
    return status;
  }

  private RemoveResult expire(LibraryServices library, String name) throws IOException {
    long withinSeconds = within.orElse(Duration.ZERO).toSeconds();
    RemoveResult plan = library.recovery().planByArrival(name, retention.get(), withinSeconds);
    for (int number : dryRun.get() ? List.<Integer>of() : plan.versions()) {
      library.recovery().removeWithGrace(new ImageReference(name, number));
    }
    return new RemoveResult(name, plan.versions(), dryRun.get(), plan.warnings(), List.of());
  }

  private void print(List<RemoveResult> results, @Nullable GcResult gc) throws IOException {
    printReport(
        !dryRun.get(),
        () ->
            new ExpireJson(
                results.stream()
                    .map(each -> new ExpiredJson(each.image(), each.versions()))
                    .toList(),
                dryRun.get(),
                gc),
        text -> {
          if (results.isEmpty()) {
            text.line("no versions have expired");
          }
          for (RemoveResult each : results) {
            RemoveCommand.text(text, each);
          }
          if (gc != null) {
            GcReport.text(text, gc);
          }
        });
  }

  /// @param images the images that have expired versions
  /// @param gc null with `--dry-run`
  private record ExpireJson(List<ExpiredJson> images, boolean dryRun, @Nullable GcResult gc) {}

  /// @param versions the versions that were, or would be, removed
  private record ExpiredJson(String image, List<Integer> versions) {}
}
