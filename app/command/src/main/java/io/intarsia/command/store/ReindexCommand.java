package io.intarsia.command.store;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.CheckInReport;
import io.intarsia.command.report.CheckInReport.CheckinJson;
import io.intarsia.command.report.JobResult;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.Understood;
import io.intarsia.library.checkin.plan.TooLargeException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.search.TextIndexed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

public final class ReindexCommand extends LibraryCommand {
  /** The index is committed after each batch of this many bytes. */
  private static final long BATCH_BYTES = 1L << 30;

  private final Argument<ImageReference> image =
      optionalVersion("The image and version. Without @V, the default version is used.");

  private final Argument<Boolean> all = flag("--all", "Reindex all versions of all images.");

  private final Argument<Boolean> text =
      flag("--text", "Create or update the full-text index used by 'search --text'.");

  public ReindexCommand(Intarsia program) {
    super(
        program,
        "Rebuild the file listings of stored versions.",
        "Run this command after upgrading to a release of Intarsia that can read more file systems,"
            + " or to add a listing that was left out for lack of memory. The contents of the disks"
            + " do not change.",
        "The exit status is 1 if a listing is still missing for lack of memory.");
    examples("intarsia reindex debian@1", "intarsia reindex --all", "intarsia reindex --text");
  }

  @Override
  protected void check() {
    refuseIf(
        text.get() ? !image.isAbsent() : all.get() != image.isAbsent(),
        text.get()
            ? "--text always covers all versions; omit the image name"
            : "specify one of: a version, --all, --text");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    return text.get() ? indexText(library) : reindex(library);
  }

  /** Completes the full-text index, and returns what that has added. */
  public static TextIndexed indexText(LibraryServices library, Progress progress)
      throws IOException {
    long files = 0;
    long bytes = 0;
    TextIndexed batch;
    do {
      batch = library.indexText(BATCH_BYTES, progress);
      files += batch.files();
      bytes += batch.bytes();
    } while (batch.filesLeft() > 0);
    return new TextIndexed(files, bytes, 0);
  }

  private int indexText(LibraryServices library) throws IOException {
    TextIndexed added = indexText(library, program.progress());
    printIndexed(added.files(), added.bytes());
    return ExitStatus.DONE;
  }

  private void printIndexed(long files, long bytes) throws IOException {
    String outcome =
        files == 0
            ? "no new files to index"
            : "indexed " + files + " new files (" + Sizes.text(bytes) + ")";
    printReport(() -> new IndexedTextJson(files, bytes), out -> out.line(outcome));
  }

  private int reindex(LibraryServices library) throws IOException {
    List<CheckInResult> results =
        image.isAbsent()
            ? reindexAll(library, allVersions(library))
            : List.of(library.reindex(image.get(), program.progress()));
    results.forEach(result -> result.notes().forEach(program::note));
    boolean isComplete = !warnOfMissingListings(results);
    program
        .output()
        .reportToJob(
            new JobResult("reindexed " + Counts.text(results.size(), "version", "versions"), null));
    printReport(
        () -> results.stream().map(each -> CheckinJson.of(each, List.of())).toList(),
        text -> {
          for (CheckInResult result : results) {
            CheckInReport.text(text, result);
          }
        });
    return isComplete ? ExitStatus.DONE : ExitStatus.FAILED;
  }

  /** Warns about each listing that did not fit in memory, and returns whether there was one. */
  private boolean warnOfMissingListings(List<CheckInResult> results) {
    boolean isMissing = false;
    for (CheckInResult result : results) {
      for (Understood place : result.understood()) {
        if (place.problem() != null && TooLargeException.isReasonIn(place.problem())) {
          program.note(
              "%s@%s still has no file listing for %s; free some memory, or raise the limit of the container, service or Java heap"
                  .formatted(result.image(), result.version(), place.place()));
          isMissing = true;
        }
      }
    }
    return isMissing;
  }

  /** Skips versions that are removed concurrently. */
  public List<CheckInResult> reindexAll(LibraryServices library, List<ImageReference> versions)
      throws IOException {
    List<CheckInResult> results = new ArrayList<>();
    for (ImageReference each : versions) {
      try {
        results.add(library.reindex(each, program.progress()));
      } catch (NoSuchVersionException e) {
        program.note(
            each.name() + "@" + each.version() + " skipped: it was removed during this run");
      }
    }
    return results;
  }

  private static List<ImageReference> allVersions(LibraryServices library) throws IOException {
    return library.inspection().allVersions(/* defaultOnly= */ false).stream()
        .map(version -> new ImageReference(version.image(), version.version()))
        .toList();
  }

  /// @param files distinct contents read
  private record IndexedTextJson(long files, long bytes) {}
}
