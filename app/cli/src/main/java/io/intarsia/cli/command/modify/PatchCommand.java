package io.intarsia.cli.command.modify;

import io.intarsia.boot.probe.BootTest;
import io.intarsia.boot.qemu.Emulator;
import io.intarsia.bytes.work.Budget;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.Omission;
import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.PatchOption;
import io.intarsia.cli.command.BackendArguments;
import io.intarsia.cli.scan.VersionScanner;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Durations;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.status.ImageOptions;
import io.intarsia.live.LiveImages;
import io.intarsia.maintain.cache.PackageCache;
import io.intarsia.maintain.patch.Family;
import io.intarsia.maintain.patch.PatchOptions;
import io.intarsia.maintain.patch.PatchOutcome;
import io.intarsia.maintain.patch.PatchRun;
import io.intarsia.maintain.update.KnownPlans;
import io.intarsia.packages.filter.FindingFilter;
import io.intarsia.remote.download.WebAddress;
import io.intarsia.remote.download.WebClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

public final class PatchCommand extends ImageOptionsCommand {
  /** More would mostly wait for the store's disk, and burden the mirrors. */
  private static final int MAX_DEFAULT_JOBS = 8;

  /** A VM of 2 GiB, and its QEMU. */
  private static final long JOB_BYTES = 2560L << 20;

  private final Argument<List<String>> names = optionalParameters("NAME", "The images to patch.");
  private final Argument<String> derivedFrom =
      option(
          "--derived-from",
          "BASE",
          Converters::name,
          "Patch BASE and all images that are derived from it, as far as you may change them.");
  private final Argument<Boolean> all =
      flag(
          "--all",
          "Patch all images that you may change, except excluded ones, backups, and OpenStack"
              + " snapshots whose owner has not asked for updates.");
  private final Argument<Boolean> dryRun =
      flag("--dry-run", "Show which images have updates, without changing anything.");
  private final Argument<Boolean> keepDefault =
      flag(
          "--keep-default",
          "Stop before the release. Release the tested candidates with 'intarsia default', or"
              + " remove them. Until then, runs without this option do not update their images.");
  private final Argument<Boolean> retry =
      flag(
          "--retry",
          "Repeat updates that were rejected or withdrawn, and do not wait for a base image that"
              + " failed in another run.");
  private final Argument<Boolean> noRefresh =
      flag(
          "--no-refresh",
          "Ignore new releases of upstream images, and only install package updates in them.");
  private final Argument<Duration> timeout =
      option(
          "--timeout",
          "TIME",
          Durations::parseOrSeconds,
          "How long to wait for each boot, and again for each COMMAND. Default: 10m.");
  private final Argument<Integer> jobs =
      option(
          "--jobs",
          "N",
          Converters.number(1, "a number of images, at least 1"),
          "Patch N images at once. Default: one for each processor, at most 8, as far as the memory"
              + " allows.");
  private final Argument<Path> advisories =
      directoryOption("--advisories", "Use the advisories in DIR instead of downloading them.");

  public PatchCommand(Intarsia program) {
    super(
        program,
        "Update, test and release images.",
        "For each image, parents first, downloads a newer upstream or rebases onto the parent's"
            + " release, and installs the remaining package updates. The result is scanned and"
            + " booted. If it passes, it becomes the default version; otherwise it is kept as"
            + " rejected, and the image's descendants wait.",
        "The command can run every night. With nothing new, it creates no version. With a server,"
            + " it requires a --release token.",
        "The exit status is 0 if all images are current, 4 if only --dry-run, --keep-default or a"
            + " waiting candidate prevented that, and otherwise 1. An update that was left out, or"
            + " an incomplete scan, turns 0 and 4 into 5.");
    runsPrograms();
    examples(
        "intarsia patch --derived-from debian",
        "intarsia patch --all --dry-run",
        "intarsia patch web --save --test \"curl -fsS http://localhost/\"");
  }

  @Override
  protected void check() {
    super.check();
    refuseIf(
        (names.get().isEmpty() ? 0 : 1) + (derivedFrom.isAbsent() ? 0 : 1) + (all.get() ? 1 : 0)
            != 1,
        "specify one of: image names, --derived-from, --all");
    refuseIf(
        names.get().stream().anyMatch(name -> name.contains("@")),
        "specify images without @V; an update starts from the default version");
  }

  @Override
  protected List<String> namedImages() {
    return names.get();
  }

  @Override
  protected LibraryServices open() throws IOException {
    return program.stores().withLocalClones(super.open());
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    if (saves()) {
      return save(library, names.get());
    }
    PatchOptions options = options();
    Family family = new Family(library);
    List<String> images = images(library, family);
    for (String image : images) {
      if (!dryRun.get() && options.over(library.releases().options(image)).boots()) {
        Emulator.ofHost().requireInstalled();
        break;
      }
    }
    List<PatchOutcome> outcomes;
    try (LiveImages live = new LiveImages(library);
        VersionScanner scanner = scanner();
        PackageCache cache = new PackageCache(BackendArguments.temporary(program))) {
      int limit = Math.min(images.size(), jobs.orElse(defaultJobs()));
      var operations =
          new HostPatchOperations(
              program,
              systems(library, live).withCache(cache),
              scanner,
              knownPlans(),
              timeout.orElse(BootTest.DEFAULT_TIMEOUT),
              limit);
      PatchRun run =
          new PatchRun(library, family, operations, options, InstantSource.system(), program::note);
      outcomes = run.run(images, limit);
      if (!dryRun.get()) {
        PatchTimer.recordRun(program, library, images);
      }
    }
    List<Gap> gaps = outcomes.stream().flatMap(each -> each.gaps().stream()).toList();
    outcomes.forEach(
        each -> program.gaps().addShown(Omission.gaps(each.from().name(), each.omissions())));
    program.gaps().addAll(gaps);
    int status = status(outcomes, gaps);
    printReport(
        status == ExitStatus.DONE && !Gap.anyOpen(gaps),
        () -> outcomes.stream().map(PatchReport.PatchedJson::of).toList(),
        text -> PatchReport.text(text, outcomes));
    if (names.get().isEmpty()
        && outcomes.stream().anyMatch(each -> each.result() == PatchAttempt.Result.UNSUPPORTED)) {
      program.note("to leave out an unsupported image, run 'intarsia patch NAME --save --exclude'");
    }
    return status;
  }

  private PatchOptions options() throws IOException {
    return new PatchOptions(
        dryRun.get(),
        keepDefault.get(),
        retry.get(),
        !noRefresh.get(),
        ImageOptions.NONE.overriddenBy(givenOptions()),
        program.gaps().accepted());
  }

  private static int defaultJobs() {
    int affordable = Math.min(Budget.maxOperations(), Budget.spareProcesses(JOB_BYTES));
    return Math.clamp(Math.min(Budget.threadLimit(), affordable), 1, MAX_DEFAULT_JOBS);
  }

  private KnownPlans knownPlans() {
    Map<String, String> environment = program.streams().environment();
    return new KnownPlans(
        program.userDirectory("XDG_CACHE_HOME", ".cache").resolve("updates"),
        url ->
            new WebClient(environment, program::note)
                .readOnce(WebAddress.parse(url), KnownPlans.MAX_INDEX_BYTES),
        retry.get());
  }

  public boolean hasOwnAdvisories() {
    return !advisories.isAbsent();
  }

  private VersionScanner scanner() throws IOException {
    List<Path> given = hasOwnAdvisories() ? List.of(advisories.get()) : List.of();
    return new VersionScanner(program, given);
  }

  /** The open gaps that the scans of a run would have, such as stale feeds. Records no scan. */
  public Set<String> feedProblems() throws IOException {
    Set<String> problems = new TreeSet<>();
    try (LibraryServices library = super.open();
        VersionScanner scanner = scanner()) {
      if (!library.releases().changeable().isEmpty()) {
        for (String image : images(library, new Family(library))) {
          FindingFilter filter = options().over(library.releases().options(image)).filter(image);
          scanner.scan(library, new ImageReference(image, null), filter).gaps().stream()
              .filter(gap -> !gap.accepted())
              .forEach(gap -> problems.add(gap.text()));
        }
      }
    }
    return problems;
  }

  /** What the latest run has left out of each image, and the next one probably will. */
  public List<Gap> recordedGaps() throws IOException {
    List<Gap> gaps = new ArrayList<>();
    try (LibraryServices library = super.open()) {
      if (!library.releases().changeable().isEmpty()) {
        for (String image : images(library, new Family(library))) {
          VersionSummary version = library.show(new ImageReference(image, null)).summary();
          gaps.addAll(Omission.gaps(image, version.status().omissions()));
        }
      }
    }
    return program.gaps().accepted().mark(gaps);
  }

  private static int status(List<PatchOutcome> outcomes, List<Gap> gaps) {
    var open =
        outcomes.stream().map(PatchOutcome::result).filter(each -> !each.isUpdated()).toList();
    if (!open.stream().allMatch(PatchAttempt.Result::isDeferred)) {
      return ExitStatus.FAILED;
    }
    // An open gap outranks pending updates.
    return open.isEmpty() || Gap.anyOpen(gaps) ? ExitStatus.DONE : ExitStatus.UPDATES_PENDING;
  }

  private List<String> images(LibraryServices library, Family family) throws IOException {
    List<String> changeable = library.releases().changeable();
    String base = derivedFrom.orNull();
    for (String name : base == null ? names.get() : List.of(base)) {
      library.image(name); // a mistyped name must not pass as current
    }
    if (!names.get().isEmpty()) {
      return names.get();
    }
    List<String> images = new ArrayList<>();
    for (String name : changeable) {
      boolean isCovered = base == null || family.ancestors(name).contains(base);
      if (name.equals(base)
          || (isCovered && !library.releases().options(name).has(PatchOption.Kind.EXCLUDE))) {
        images.add(name);
      }
    }
    if (images.isEmpty()) {
      throw new LibraryException(
          "there are no images to patch; check the store and your permissions with 'intarsia"
              + " list'");
    }
    return images;
  }
}
