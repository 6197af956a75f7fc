package io.intarsia.command;

import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.file.HostFileSystem;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.command.report.CheckInReport;
import io.intarsia.command.report.CheckInReport.CheckinJson;
import io.intarsia.command.report.JobResult;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.FileArguments;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.maintenance.GcResult;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.live.VmMarker;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

public abstract class LibraryCommand extends Subcommand {
  private static final String MIRROR_REPAIR_ADVICE =
      "a mirror cannot be repaired in place. If its store still exists, run 'intarsia mirror REMOTE"
          + " --verify 100%' there; otherwise download it with 'intarsia --store DIR mirror"
          + " --restore REMOTE', and repair that copy";

  private final Set<String> notedDamage = new HashSet<>();
  private @Nullable LibraryServices opened;
  private boolean warnsOfOtherStores = true;

  protected LibraryCommand(Intarsia program, String... description) {
    super(program, description);
  }

  /**
   * Omits the warning that the host has another store. For commands that only read images or run
   * for a remote client. {@code backups} keeps the warning, because monitoring relies on it.
   */
  protected final void withoutOtherStoreWarning() {
    warnsOfOtherStores = false;
  }

  protected final Argument<ImageReference> imageParameter() {
    return parameter(
        "NAME[@V]",
        Converters::image,
        "The image and version. Without @V, the default version is used. Instead of a name, you can"
            + " give the version's ID or SHA-256, shortened to as few as 8 characters.");
  }

  protected final Argument<PathReference> pathParameter() {
    return parameter(
        "NAME[@V]:[PART:]/path",
        Converters::imagePath,
        "A path in a version. PART is a partition or volume from 'intarsia show', such as p1; the"
            + " default is the root file system.");
  }

  protected final Argument<String> nameParameter() {
    return parameter("NAME", Converters::name, "The image name.");
  }

  protected final Argument<String> diskOption(String... description) {
    return option("--disk", "DISK", ChosenDisk::parse, description);
  }

  protected final Argument<ImageReference> optionalVersion(String... description) {
    return optionalParameter("NAME[@V]", Converters::image, description);
  }

  protected final Argument<ImageReference> versionOption(String name, String... description) {
    return option(name, "NAME[@V]", Converters::image, description);
  }

  protected final Argument<String> messageOption() {
    return option("--message", "TEXT", "A message to store with the version.");
  }

  protected final Argument<Boolean> keepDefaultFlag() {
    return flag(
        "--keep-default",
        "Keep the current default version. You can switch to the new version later with 'intarsia"
            + " default'.");
  }

  protected final Argument<Boolean> replaceFlag() {
    return flag(
        "--replace",
        "Make the new version the default even if it lacks the changes of the current one.");
  }

  protected final Argument<RateLimit> rateOption(String verb) {
    String help = verb + " at most RATE bytes per second, such as 20MB.";
    return option("--limit-rate", "RATE", Converters::rate, help);
  }

  protected final RetentionOptions retentionOptions() {
    return new RetentionOptions(this);
  }

  /** The path of a file that the command will replace or overwrite. */
  protected final Path outputFile(String name) throws IOException {
    Path file = FileArguments.path(name);
    program.stores().requireOutside(file);
    return file;
  }

  /** Starts to collect what a result does not cover. Each command that reads guests' files must. */
  protected final UnexaminedParts unexamined(LibraryServices library) {
    return new UnexaminedParts(program, library);
  }

  /** Records the work in the store's history. A server does that for its jobs and clients. */
  protected final <T> T recorded(LibraryServices library, String object, CommandRuns.Work<T> work)
      throws IOException {
    return program.stores().opensStoreItself()
        ? CommandRuns.record(LocalServices.of(library), spec().name(), object, work)
        : work.run();
  }

  /** Runs automatic gc. A failure is only reported, because the removal has already succeeded. */
  protected final @Nullable GcResult gcIfDue(LibraryServices library) {
    try {
      return library.gcIfDue(program.progress());
    } catch (IOException e) {
      program.note(
          "the versions were removed, but automatic garbage collection (gc.auto) failed: "
              + e.getMessage());
      return null;
    }
  }

  @Override
  public Integer call() throws IOException {
    MirrorAddress mirror = program.stores().mirror();
    if (mirror != null) {
      program.supportedStores().requireAllowed(program.running(), mirror);
    }
    try {
      check();
    } catch (LibraryException e) {
      throw program.wrongUsage(String.valueOf(e.getMessage()));
    }
    if (program.supportedStores().writes()) {
      program.stores().requireChosenUnderSudo();
    }
    program.stores().logStore();
    if (warnsOfOtherStores) {
      program.stores().warnOfOtherStores();
    }
    try (LibraryServices library = open()) {
      opened = library;
      noteSharedStore(library);
      if (program.stores().opensStoreItself()) {
        VmMarker.deleteAbandoned(library.directory());
      }
      int status = run(library);
      noteDamage();
      if (mirror != null && status == ExitStatus.DAMAGE_FOUND) {
        program.note(MIRROR_REPAIR_ADVICE);
      }
      return status;
    } catch (IOException e) {
      if (mirror != null && Failure.of(e).kind() == Failure.Kind.DAMAGED) {
        program.note(MIRROR_REPAIR_ADVICE);
      }
      throw e;
    } finally {
      program.output().endProgress();
      program.stores().closeMirrors();
      if (program.stores().server() == null && mirror == null) {
        DirectoryOwner.giveAll(program.stores().storeDirectory());
      }
    }
  }

  private void noteDamage() {
    for (String damage : opened == null ? List.<String>of() : opened.damages()) {
      if (notedDamage.add(damage)) {
        program.note(
            program.stores().mirror() == null
                ? "worked around damage in the store (run 'intarsia repair' to fix it): " + damage
                : "worked around damage in the mirror: " + damage);
      }
    }
  }

  private void noteSharedStore(LibraryServices library) throws IOException {
    String shared =
        program.supportedStores().writes() && program.stores().server() == null
            ? HostFileSystem.sharedName(library.directory())
            : null;
    if (shared != null) {
      program.note(
          "the store is on a shared file system ("
              + shared
              + "); use it from only one host at a time");
    }
  }

  /**
   * Validates the arguments before the store is opened.
   *
   * @throws picocli.CommandLine.ParameterException if they are inconsistent
   * @throws LibraryException if one is invalid, which is also reported as a usage error
   */
  protected void check() throws LibraryException {}

  protected LibraryServices open() throws IOException {
    return program.stores().open();
  }

  /** The library that {@link #run} was given. */
  protected final LibraryServices library() {
    return Objects.requireNonNull(opened);
  }

  /** Does the work and returns the exit status. */
  protected abstract int run(LibraryServices library) throws IOException;

  /** Reports a new version; null means that none was needed. */
  protected final void printVersion(@Nullable CheckInResult result) throws IOException {
    if (result == null) {
      program.output().reportToJob(new JobResult("no changes, so no version was created", null));
      printIfJson(() -> null);
    } else {
      program.output().reportToJob(JobResult.of(result));
      printReport(
          () -> CheckinJson.of(result, List.of()), text -> CheckInReport.text(text, result));
    }
  }

  @Override
  final List<String> warnings() {
    noteDamage();
    return super.warnings();
  }
}
