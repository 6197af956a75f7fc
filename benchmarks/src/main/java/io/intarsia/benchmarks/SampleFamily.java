package io.intarsia.benchmarks;

import io.intarsia.bytes.process.Programs;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.catalog.VersionStatus.Boot;
import io.intarsia.catalog.VersionStatus.Fixable;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Makes a store to look at: a base image that was patched weekly, and its descendants. One update
 * was rejected. The disks are small, and all outcomes are made up. Needs mke2fs.
 */
public final class SampleFamily {
  private static final int WEEKS = 5;
  private static final Fixable NOTHING = new Fixable(0, 0, 0, 0, 0);

  private final LocalServices library;
  private final Path work;
  private int week;

  private SampleFamily(LocalServices library, Path work) {
    this.library = library;
    this.work = work;
  }

  /** Takes the store's directory and a scratch directory. */
  public static void main(String[] args) throws IOException, InterruptedException {
    try (SeededStore store = new SeededStore(Path.of(args[0]))) {
      SampleFamily family = new SampleFamily(LocalServices.of(store.library()), Path.of(args[1]));
      for (family.week = 1; family.week <= WEEKS; family.week++) {
        store.setTime(Instant.now().minus(Duration.ofDays(7L * (WEEKS - family.week))));
        family.patch();
      }
    }
  }

  private void patch() throws IOException, InterruptedException {
    release("debian", null);
    release("postgres", "debian");
    release("gitlab-runner", "debian");
    if (week < WEEKS) {
      release("web", "debian");
      release("shop", "web");
      return;
    }
    ImageReference rejected = add("web", "debian", true);
    test(rejected, List.of("nginx.service"));
    String reason = "nginx.service failed to start, unlike in web@" + (week - 1);
    record(rejected, VersionStatus.of(ReleaseState.REJECTED, reason));
    record(
        rejected,
        VersionStatus.of(
            VersionStatus.PatchStep.of(VersionStatus.PatchStep.Kind.UPGRADE, week - 1, null)));
    ImageReference web = new ImageReference("web", week - 1);
    record(
        web,
        VersionStatus.of(
            new VersionStatus.PatchProblem(
                rejected + " was rejected, because " + reason, List.of(), null)));
    scan(web, new Fixable(1, 4, 6, 0, 3));
    scan(new ImageReference("shop", week - 1), new Fixable(1, 4, 6, 0, 3));
    add("reporting", "postgres", false);
  }

  private void release(String name, @Nullable String base)
      throws IOException, InterruptedException {
    test(add(name, base, false), List.of());
  }

  private void test(ImageReference version, List<String> failedServices) throws IOException {
    scan(version, NOTHING);
    record(
        version,
        VersionStatus.of(
            new Boot(Boot.Result.PASSED, "a login prompt appeared", true, failedServices, null)));
  }

  private void scan(ImageReference version, Fixable fixable) throws IOException {
    record(
        version,
        VersionStatus.of(new VersionStatus.Scan(true, 120 + fixable.total(), fixable, null)));
  }

  private void record(ImageReference version, VersionStatus change) throws IOException {
    library.releases().record(version, change);
  }

  private ImageReference add(String name, @Nullable String base, boolean keepsDefault)
      throws IOException, InterruptedException {
    CheckInRequest.Builder request =
        CheckInRequest.builder(name).file(disk(name)).keepDefault(keepsDefault);
    if (base != null) {
      request.derivedFrom(ImageReference.parse(base));
    }
    CheckInResult added = library.checkIn(request.build(), Progress.none());
    return new ImageReference(name, added.version());
  }

  private Path disk(String name) throws IOException, InterruptedException {
    Path root = work.resolve(name);
    Files.createDirectories(root.resolve("etc"));
    Files.createDirectories(root.resolve("var/lib/dpkg"));
    Files.writeString(root.resolve("etc/hostname"), name + "\n");
    Files.writeString(
        root.resolve("etc/os-release"),
        "PRETTY_NAME=\"Debian GNU/Linux 13 (trixie)\"\nID=debian\n");
    Files.writeString(
        root.resolve("var/lib/dpkg/status"),
        IntStream.range(0, 200)
            .mapToObj(i ->
                "Package: lib%d\nStatus: install ok installed\nVersion: %d\nArchitecture: amd64\n"
                    .formatted(i, 1 + week / (1 + i / 8)))
            .collect(Collectors.joining("\n")));
    Path disk = work.resolve("disk");
    Files.deleteIfExists(disk);
    ProcessBuilder mkfs =
        new ProcessBuilder(
            "mke2fs", "-q", "-t", "ext2", "-d", root.toString(), disk.toString(), "8M");
    if (Programs.start(mkfs.redirectOutput(ProcessBuilder.Redirect.DISCARD)).waitFor() != 0) {
      throw new IOException("mke2fs failed");
    }
    return disk;
  }
}
