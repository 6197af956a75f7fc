package io.intarsia.command.store;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.MirrorBaseGuard;
import io.intarsia.command.report.GcReport;
import io.intarsia.command.report.JobResult;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.maintenance.GcResult;
import io.intarsia.library.maintenance.OptimizeResult;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

public final class OptimizeCommand extends LibraryCommand {
  private final Argument<List<ImageReference>> versions =
      parameters(
          "NAME[@V]",
          Converters::image,
          "The versions to optimize. NAME without @V selects that image's default version."
              + " If no names are given, the newest version of each image is optimized.");

  private final Argument<Boolean> dryRun =
      flag(
          "--dry-run",
          "Show the current fragmentation and the expected gain without changing anything.");

  public OptimizeCommand(Intarsia program) {
    super(
        program,
        "Defragment the store so that recent versions check out faster.",
        "As versions accumulate, the chunks of the newest one become scattered among those of older"
            + " ones. This command regroups the scattered chunks and, like 'intarsia gc', frees"
            + " unreferenced data. The contents of the disks do not change.",
        "If you have reduced frame.size, it also converts larger frames: those of the named"
            + " versions, or else all. A mirror has to upload the converted data again; --dry-run"
            + " shows how much.",
        "Afterwards, checking out an older version can be slower, because Intarsia may have to read"
            + " up to 30% more data.",
        "Check-ins and reads can continue while the command runs. If the command is interrupted,"
            + " run it again to resume.");
    examples(
        "intarsia optimize --dry-run", "intarsia optimize", "intarsia optimize debian nginx@7");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    if (!dryRun.get()) {
      MirrorBaseGuard.protect(library, program);
    }
    OptimizeResult result = library.optimize(versions.get(), dryRun.get(), program.progress());
    String summary = dryRun.get() ? "dry run" : "optimized " + Sizes.text(result.neededBytes());
    program.output().reportToJob(JobResult.of(summary, null, text -> text(text, result)));
    printReport(
        !dryRun.get(),
        () ->
            new OptimizeJson(
                result.neededBytes(), result.readBytes(), result.readBytesAfter(), result.gc()),
        text -> text(text, result));
    return ExitStatus.DONE;
  }

  private void text(TextOutput text, OptimizeResult result) throws IOException {
    text.line(
        Sizes.text(result.neededBytes())
            + " of data; read amplification "
            + (dryRun.get() ? "is " : "was ")
            + amplification(result.readBytes(), result)
            + ", "
            + (dryRun.get() ? "would be " : "now ")
            + amplification(result.readBytesAfter(), result));
    GcReport.text(text, result.gc());
  }

  private static String amplification(long bytes, OptimizeResult result) {
    double ratio = (double) bytes / Math.max(1, result.neededBytes());
    return String.format(Locale.ROOT, "%.2fx", ratio);
  }

  /// @param neededBytes the uncompressed size of the data that the versions need
  /// @param readBytes how much is read to get it
  /// @param readBytesAfter the same after optimizing
  private record OptimizeJson(
      long neededBytes, long readBytes, long readBytesAfter, GcResult gcKeys) {}
}
