package io.intarsia.cli.patch;

import io.intarsia.boot.machine.Machine.Firmware;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.IoFunction;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.catalog.Omission;
import io.intarsia.catalog.Omission.Cause;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.catalog.VersionStatus.PatchStep;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.release.HoldReason;
import io.intarsia.library.scan.ScanOutcome;
import io.intarsia.maintain.agent.ProgramLog;
import io.intarsia.maintain.patch.PatchOperations;
import io.intarsia.maintain.patch.PatchOptions;
import io.intarsia.maintain.scan.VersionScan;
import io.intarsia.maintain.system.BadChangeException;
import io.intarsia.packages.advisory.Severity;
import io.intarsia.packages.filter.FindingFilter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Operations on a real store, for disks that are only a list of packages. The upstream's build
 * number and an image's settings count as packages too.
 */
final class SimulatedOperations implements PatchOperations {
  static final String BASE = "base";
  static final String BUILD = "build";

  /** An image with this package conflicts with every new base. */
  static final String CLASH = "clash";

  /** The prefix of an entry that holds a package. */
  static final String HOLD = "hold-";

  private static final String DOWNLOAD = "download";
  private static final int DISK_BYTES = 4096;

  final Map<String, Integer> repository = new TreeMap<>();
  int commands;

  /** Packages, as {@code NAME VERSION}, with which a system does not boot. */
  final Set<String> broken = new HashSet<>();

  /** Packages whose service fails. */
  final Set<String> failing = new HashSet<>();

  /** Packages whose installation fails, and commands that fail. */
  final Set<String> uninstallable = new HashSet<>();

  /** The names of packages whose update a dependency prevents. */
  final Set<String> keptBack = new HashSet<>();

  /** The images whose download URL is not trusted. */
  final Set<String> untrusted = new HashSet<>();

  /** The images whose repository is down. */
  final Set<String> offline = new HashSet<>();

  /** The images whose boot test times out, because the host is overloaded. */
  final Set<String> starved = new HashSet<>();

  final List<ImageReference> booted = new ArrayList<>();
  List<String> feedProblems = List.of();
  List<Gap> rebaseGaps = List.of();
  Map<Setting, String> settings = Map.of();
  String chatter = "";
  int upstream = 1;
  int installations;
  boolean reportsServices = true;

  /** Runs before and after each operation that takes long. */
  IoConsumer<String> meanwhile = _ -> {};

  private final LibraryServices library;
  private final Path file;
  private final Map<ImageReference, Map<String, Integer>> disks = new HashMap<>();

  SimulatedOperations(LibraryServices library, Path file) {
    this.library = library;
    this.file = file;
  }

  Map<String, Integer> read(ImageReference version) throws IOException {
    if (!disks.containsKey(version)) {
      disks.put(version, readDisk(version));
    }
    return new TreeMap<>(disks.get(version));
  }

  private Map<String, Integer> readDisk(ImageReference version) throws IOException {
    byte[] bytes = new byte[DISK_BYTES];
    try (ByteSource disk = library.openDisk(version, 0)) {
      disk.read(0, bytes, 0, bytes.length);
    }
    Map<String, Integer> packages = new TreeMap<>();
    new String(bytes, StandardCharsets.UTF_8)
        .trim()
        .lines()
        .map(line -> line.split(" ", 2))
        .forEach(fields -> packages.put(fields[0], Integer.valueOf(fields[1])));
    return packages;
  }

  static List<String> lines(Map<String, Integer> packages) {
    return packages.entrySet().stream()
        .map(each -> each.getKey() + " " + each.getValue())
        .sorted()
        .toList();
  }

  ImageReference store(CheckInRequest.Builder request, Map<String, Integer> packages)
      throws IOException {
    Files.write(
        file,
        Arrays.copyOf(
            String.join("\n", lines(packages)).getBytes(StandardCharsets.UTF_8), DISK_BYTES));
    CheckInResult result =
        library.checkIn(request.file(file).format("raw").build(), Progress.none());
    return new ImageReference(result.image(), result.version());
  }

  private ImageReference candidate(
      String image, ImageReference parent, Map<String, Integer> packages, PatchStep step)
      throws IOException {
    meanwhile.accept(image);
    ImageReference created =
        store(
            CheckInRequest.builder(image).derivedFrom(parent).keepDefault(true).patchStep(step),
            packages);
    meanwhile.accept(image);
    return created;
  }

  @Override
  public @Nullable ImageReference lastDownload(String image) throws IOException {
    return library.versions(image).reversed().stream()
        .filter(each -> DOWNLOAD.equals(each.message()))
        .map(VersionSummary::reference)
        .findFirst()
        .orElse(null);
  }

  void download(boolean isCandidate) throws IOException {
    store(
        CheckInRequest.builder(BASE)
            .message(DOWNLOAD)
            .keepDefault(isCandidate)
            .release(ReleaseRequest.of(isCandidate ? HoldReason.Cause.PATCH : null, false)),
        Map.of(BUILD, upstream, BASE, 1));
  }

  @Override
  public void refresh(String image) throws IOException {
    if (!Objects.equals(read(Objects.requireNonNull(lastDownload(image))).get(BUILD), upstream)) {
      download(true);
      meanwhile.accept(image);
    }
  }

  @Override
  public Map<Setting, String> settings(ImageReference version) {
    return settings;
  }

  @Override
  public boolean isDownload(ImageReference version) throws IOException {
    return DOWNLOAD.equals(library.show(version).summary().message());
  }

  @Override
  public Rebased rebase(
      ImageReference version,
      @Nullable ImageReference oldBase,
      ImageReference newBase,
      PatchStep step,
      ProgramLog log)
      throws IOException {
    Map<String, Integer> packages = read(version);
    List<String> conflicts = packages.containsKey(CLASH) ? List.of("/etc/clash") : List.of();
    Map<String, Integer> theirs = read(newBase);
    theirs.remove(CLASH);
    theirs.keySet().removeIf(name -> packages.containsKey(HOLD + name));
    packages.putAll(theirs);
    return new Rebased(candidate(version.name(), newBase, packages, step), conflicts, rebaseGaps);
  }

  @Override
  public Set<String> packages(ImageReference version) throws IOException {
    return Set.copyOf(lines(read(version)));
  }

  @Override
  public List<Gap> upstreamGaps(String image) {
    return untrusted.contains(image)
        ? List.of(Gap.of(GapKind.UPSTREAM, image, null, "upstream", "its URL is not trusted"))
        : List.of();
  }

  @Override
  public Optional<String> unsupported(ImageReference version) {
    return Optional.empty();
  }

  Map<String, Integer> pending(Map<String, Integer> installed) {
    Map<String, Integer> pending = new TreeMap<>(repository);
    pending
        .entrySet()
        .removeIf(each ->
            installed.containsKey(HOLD + each.getKey())
                || installed.getOrDefault(each.getKey(), Integer.MAX_VALUE) >= each.getValue());
    return pending;
  }

  @Override
  public Upgraded upgrade(
      ImageReference version,
      PatchOptions options,
      Predicate<String> isWithdrawn,
      IoFunction<List<String>, Optional<PatchStep>> begin,
      ProgramLog log)
      throws IOException {
    if (offline.contains(version.name())) {
      return new Upgraded(List.of(), List.of(new Omission(Cause.UNREACHABLE, "mirror")), null);
    }
    Map<String, Integer> packages = read(version);
    Map<String, Integer> plan = new TreeMap<>();
    List<Omission> omissions = new ArrayList<>();
    pending(packages)
        .forEach((name, number) -> {
          if (isWithdrawn.test(name + " " + number)) {
            omissions.add(new Omission(Cause.WITHDRAWN, name + " " + number));
          } else if (keptBack.contains(name)) {
            omissions.add(new Omission(Cause.KEPT_BACK, name));
          } else {
            plan.put(name, number);
          }
        });
    List<String> changes = lines(plan);
    Optional<PatchStep> step = changes.isEmpty() ? Optional.empty() : begin.apply(changes);
    if (step.isEmpty()) {
      return new Upgraded(changes, omissions, null);
    }
    installations++;
    log.write(("Setting up " + changes + "\n" + chatter).getBytes(StandardCharsets.UTF_8));
    if (!Collections.disjoint(changes, uninstallable)) {
      throw new BadChangeException("a script failed");
    }
    packages.putAll(plan);
    return new Upgraded(
        changes, omissions, candidate(version.name(), version, packages, step.get()));
  }

  /** The command is the name of a package to increment, or {@code true} or {@code false}. */
  @Override
  public @Nullable ImageReference run(
      ImageReference version, String command, VersionTrust trust, PatchStep step, ProgramLog log)
      throws IOException {
    commands++;
    if (command.equals("false") || uninstallable.contains(command)) {
      throw new BadChangeException("the command failed");
    }
    Map<String, Integer> packages = read(version);
    packages.merge(command, 1, Integer::sum);
    return command.equals("true") ? null : candidate(version.name(), version, packages, step);
  }

  @Override
  public List<String> changed(List<String> paths, ImageReference before, ImageReference after) {
    return List.of();
  }

  @Override
  public VersionScan scan(ImageReference version, FindingFilter filter) throws IOException {
    List<String> found = lines(pending(read(version)));
    var counts =
        new VersionStatus.Scan(
            true, found.size(), new VersionStatus.Fixable(0, found.size(), 0, 0, 0), null);
    return new VersionScan(
        found.stream()
            .map(each ->
                new VersionScan.Vulnerability(
                    each, each.split(" ", 2)[0], Severity.LOW, true, each))
            .toList(),
        feedProblems.stream()
            .map(problem ->
                Gap.of(GapKind.FEED, version.name(), version.version(), "Debian", problem))
            .toList(),
        List.of(),
        ScanOutcome.of(version, true, found),
        counts);
  }

  @Override
  public Booted boot(
      @Nullable ImageReference previous,
      ImageReference version,
      @Nullable String test,
      @Nullable Firmware firmware)
      throws IOException {
    List<String> packages = lines(read(version));
    meanwhile.accept(version.name());
    if (starved.contains(version.name())) {
      return new Booted(
          new VersionStatus.Boot(
              VersionStatus.Boot.Result.UNKNOWN, "timeout", false, List.of(), null),
          "the host is overloaded",
          "",
          "");
    }
    booted.add(version);
    return new Booted(
        new VersionStatus.Boot(
            Collections.disjoint(packages, broken) && !"false".equals(test)
                ? VersionStatus.Boot.Result.PASSED
                : VersionStatus.Boot.Result.FAILED,
            "simulated",
            reportsServices,
            packages.stream().filter(failing::contains).map(each -> each.split(" ", 2)[0]).toList(),
            null),
        null,
        version + " login:",
        test == null ? "" : "output of " + test);
  }

  @Override
  public String message(IOException error) {
    return String.valueOf(error.getMessage());
  }
}
