package io.intarsia.cli.patch;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.catalog.AcceptedGaps;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.cli.Deployment;
import io.intarsia.cli.Run;
import io.intarsia.cli.patch.ReleaseModel.Version;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.status.ImageOptions;
import io.intarsia.live.LiveImages;
import io.intarsia.maintain.patch.Family;
import io.intarsia.maintain.patch.PatchOptions;
import io.intarsia.maintain.patch.PatchOutcome;
import io.intarsia.maintain.patch.PatchRun;
import io.intarsia.testing.Needs;
import io.intarsia.testing.Privilege;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Two accounts work on one image of a server, and each result is compared with {@link
 * ReleaseModel}. A disk is a list of packages, to which each change adds one. All steps are
 * commands, except {@code patch}, whose package manager is simulated.
 */
@Tag("root")
@Tag("slow")
@Needs(Privilege.MOUNT) // even with --no-mount, an edit needs FUSE
class ReleaseModelTest {
  private static final int STEPS = 50;
  private static final String PACKAGE = "package";

  private final ReleaseModel model = new ReleaseModel();
  private final List<String> log = new ArrayList<>();
  private final List<Work> unfinished = new ArrayList<>();
  private final List<String> tokens = new ArrayList<>();
  private final Path home;
  private final Deployment server;
  private final LibraryServices library;
  private final SimulatedOperations world;
  private Random random = new Random(0);
  private String token = "";
  private int age;

  /** Whether the repository's package may have been rejected or rolled back. */
  private boolean isUpdateSpent = true;

  /** Whether a user has chosen, in this step, to do without what the previous release had. */
  private boolean isChoice;

  /** Work that has begun on the default version, and that a later step finishes. */
  private record Work(String token, Step finish) {}

  private interface Step {
    void run() throws Exception;
  }

  ReleaseModelTest(@TempDir Path home) throws IOException {
    this.home = home;
    server = new Deployment(home);
    server.start(Deployment.Setting.OWNER);
    library = LocalServices.of(server.open());
    world = new SimulatedOperations(library, home.resolve("patched"));
    world.repository.put(PACKAGE, 1);
    Files.writeString(home.resolve("password"), "a-long-password");
    server.prepare("user add anna.test --password-file ~/password");
    tokens.add(server.prepare("token create own --user builder"));
    tokens.add(server.prepare("token create own --user anna.test"));
    server.prepare("--store ~/site init");
    Files.writeString(
        home.resolve("append"),
        "printf '\\n%s 1' $1 | dd of=$2 bs=1 seek=$(tr -d '\\0' <$2 | wc -c) conv=notrunc"
            + " status=none");
  }

  @AfterEach
  void close() throws Exception {
    library.close();
    server.close();
  }

  static LongStream seeds() {
    long first = Long.getLong("intarsia.seed", 1);
    int runs = Integer.getInteger("intarsia.runs", Boolean.getBoolean("intarsia.long") ? 40 : 2);
    return LongStream.range(first, first + runs);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noReleaseLacksAnEarlierChangeUnlessAUserChoseThat(long seed) throws Exception {
    random = new Random(seed * 0x9E3779B97F4A7C15L);
    checkIn("");
    run("access web --grant anna.test:admin", true);
    for (int step = 1; step <= STEPS; step++) {
      try {
        Map<String, Integer> before = packages(model.current());
        isChoice = false;
        useToken(tokens.get(random.nextInt(tokens.size())));
        step();
        Map<String, Integer> after = world.read(library.show(web(null)).summary().reference());
        assertThat(
                isChoice
                    || before.entrySet().stream()
                        .allMatch(each -> after.getOrDefault(each.getKey(), 0) >= each.getValue()))
            .as("the release %s has the changes of the previous one, %s", after, before)
            .isTrue();
        compare();
      } catch (AssertionError e) {
        throw new AssertionError(
            "step %d of -Dintarsia.seed=%d: %s\n%s"
                .formatted(step, seed, e.getMessage(), String.join("\n", log)),
            e);
      }
    }
  }

  private void step() throws Exception {
    switch (random.nextInt(24)) {
      case 0 -> checkIn(option());
      case 1, 2 -> edit();
      case 3, 4, 5, 6 -> begin();
      case 7, 8, 9, 10 -> finish();
      case 11, 12, 13 -> patch();
      case 14, 15 -> choose(any(each -> each.isPresent));
      case 16 -> followNewest();
      case 17, 18 -> remove(random.nextBoolean() ? model.current() : any(each -> each.isPresent));
      case 19, 20 -> undelete();
      case 21 -> removeAndUndeleteAll();
      default -> pull();
    }
  }

  private void compare() throws IOException {
    Map<Integer, String> expected = new TreeMap<>();
    for (Version each : present()) {
      expected.put(each.number, each.state + (each.equals(model.current()) ? "*" : ""));
    }
    Map<Integer, String> actual = new TreeMap<>();
    for (VersionSummary each : library.versions("web")) {
      actual.put(each.version(), each.status().state() + (each.isDefault() ? "*" : ""));
    }
    log.add("    " + actual + (isPinned() ? ", pinned" : ""));
    assertThat(actual).isEqualTo(expected);
    assertThat(isPinned()).as("pinned").isEqualTo(model.isPinned());
  }

  private String option() {
    return switch (random.nextInt(8)) {
      case 0 -> " --keep-default";
      case 1 -> " --replace";
      default -> "";
    };
  }

  private void checkIn(String option) throws Exception {
    Version version = new Version(++age, null);
    Files.write(home.resolve("disk"), disk(Map.of(PACKAGE, 1), version));
    add(version, "checkin ~/disk web --format raw" + option, true);
  }

  private void edit() throws Exception {
    boolean isNumbered = random.nextInt(3) == 0;
    Version version =
        new Version(++age, isNumbered ? any(each -> each.isPresent) : model.current());
    String name = isNumbered ? "web@" + Objects.requireNonNull(version.source).number : "web";
    String command = edit(name + (random.nextInt(4) == 0 ? " --keep-default" : ""), version);
    if (!isNumbered && model.awaitsApproval()) {
      run(command, false);
    } else {
      add(version, command, isNumbered);
    }
  }

  private static String edit(String arguments, Version version) {
    return "edit " + arguments + " --no-mount -- sh ~/append change" + version.age + " {}";
  }

  private void begin() throws Exception {
    Version base = model.current();
    String name = "work" + ++age;
    Step finish =
        switch (random.nextInt(3)) {
          case 0 -> beginOnClone(base, name);
          case 1 -> beginInOtherStore(base, "--store ~/" + name + " ");
          default -> () -> checkInChanged(base);
        };
    unfinished.add(new Work(token, finish));
  }

  private Step beginOnClone(Version base, String live) throws Exception {
    run("clone web " + live, true);
    Map<String, Integer> packages = packages(base);
    return () -> {
      Version version = new Version(++age, base);
      byte[] bytes = disk(packages, version);
      try (LiveImages images = new LiveImages(library);
          WritableDisk disk = images.open(live)) {
        disk.write(0, bytes, 0, bytes.length);
      }
      add(version, "commit " + live + " web" + option(), false);
    };
  }

  private Step beginInOtherStore(Version base, String store) throws Exception {
    run(store + "init", true);
    run(store + "pull web $STORE", true);
    Version version = new Version(++age, base);
    run(store + edit("web", version), true);
    return () -> add(version, store + "push web $STORE" + option(), false);
  }

  private void checkInChanged(Version base) throws Exception {
    if (base.isPresent) {
      Version version = new Version(++age, base);
      Files.write(home.resolve("disk"), disk(packages(base), version));
      add(
          version,
          "checkin ~/disk web --format raw --derived-from web@" + base.number + option(),
          false);
    }
  }

  private void finish() throws Exception {
    if (!unfinished.isEmpty()) {
      Work work = unfinished.remove(random.nextInt(unfinished.size()));
      useToken(work.token);
      work.finish.run();
    }
  }

  private void add(Version version, String command, boolean isExempt) throws Exception {
    boolean keeps = command.contains("--keep-default");
    isChoice = isExempt || command.contains("--replace");
    run(command, model.add(version, isChoice, keeps));
    version.number = lastNumber();
    if (keeps && !model.isPinned() && isPinned()) {
      model.pin = model.current(); // unless it had an automatic pin, which the model leaves out
    }
  }

  private void patch() throws IOException {
    if (isUpdateSpent || random.nextBoolean()) {
      int number = world.repository.merge(PACKAGE, 1, Integer::sum);
      isUpdateSpent = random.nextInt(4) == 0 && world.broken.add(PACKAGE + " " + number);
    }
    Version from = model.current();
    boolean isDue = !model.awaitsApproval() && !world.pending(packages(from)).isEmpty();
    var options =
        new PatchOptions(false, false, false, false, ImageOptions.NONE, AcceptedGaps.NONE);
    PatchOutcome outcome =
        new PatchRun(library, new Family(library), world, options, InstantSource.system(), _ -> {})
            .run(List.of("web"), 1)
            .getFirst();
    log.add("patch to %s: %s, %s".formatted(world.repository, outcome.result(), outcome.reason()));
    if (isDue) {
      Version version = new Version(++age, from);
      version.number = lastNumber();
      version.isUpdate = true;
      model.versions.add(version);
      if (isUpdateSpent) {
        version.state = ReleaseState.REJECTED;
      } else {
        model.release(version, model.isPinned());
      }
    }
    for (VersionSummary removed : library.removed("web")) { // patch clears away its failures
      model.versions.stream()
          .filter(each -> each.number == removed.version() && each.state == ReleaseState.REJECTED)
          .forEach(each -> each.isPresent = false);
    }
  }

  private void choose(Version version) throws Exception {
    boolean mayUndoRollback = version.state == ReleaseState.WITHDRAWN;
    run("default web@" + version.number, true);
    chosen(version, !mayUndoRollback || isPinned());
  }

  private void followNewest() throws Exception {
    run("default web newest", true);
    Version newest = Collections.max(present(), Comparator.comparingInt(each -> each.age));
    if (newest.equals(model.current())) {
      model.pin = null;
    } else {
      chosen(newest, false);
    }
  }

  private void chosen(Version version, boolean pins) {
    isChoice = true;
    isUpdateSpent |= version.state != ReleaseState.CANDIDATE;
    model.release(version, pins);
  }

  private void remove(Version version) throws Exception {
    if (present().size() > 1) {
      isChoice = version.equals(model.current());
      isUpdateSpent |= isChoice;
      boolean succeeds = !isChoice || model.presentReleases().count() > 1;
      run("remove web@" + version.number, succeeds);
      version.isPresent = !succeeds;
    }
  }

  private void undelete() throws Exception {
    if (present().size() < model.versions.size()) {
      Version version = any(each -> !each.isPresent);
      run("undelete web@" + version.number, true);
      version.isPresent = true;
      isChoice = version.equals(model.current());
    }
  }

  private void removeAndUndeleteAll() throws Exception {
    List<Version> all = new ArrayList<>(present());
    Collections.shuffle(all, random);
    run("remove web --all", true);
    for (Version version : all) {
      run("undelete web@" + version.number, true);
    }
    log.add("rebuild catalog");
    server.prepare("rebuild catalog");
  }

  /** The site has no pin and no versions of its own, so it always follows. */
  private void pull() throws Exception {
    run("--store ~/site pull web $STORE", true);
    try (Library site = Libraries.open(home.resolve("site"))) {
      assertThat(site.show(web(null)).summary().id())
          .as("the site's default")
          .isEqualTo(library.show(web(model.current().number)).summary().id());
    }
  }

  private void useToken(String secret) {
    token = secret;
    server.useToken(secret);
  }

  private void run(String command, boolean succeeds) throws Exception {
    log.add((tokens.indexOf(token) > 0 ? "anna: " : "owner: ") + command);
    Run run = server.run(command);
    assertThat(run.status()).as("%s: %s", command, run.err()).isEqualTo(succeeds ? 0 : 1);
  }

  private List<Version> present() {
    return model.versions.stream().filter(each -> each.isPresent).toList();
  }

  private Version any(Predicate<Version> condition) {
    List<Version> found = model.versions.stream().filter(condition).toList();
    return found.get(random.nextInt(found.size()));
  }

  private int lastNumber() throws IOException {
    return library.versions("web").stream().mapToInt(VersionSummary::version).max().orElseThrow();
  }

  private boolean isPinned() throws IOException {
    return library.image("web").pinned();
  }

  private Map<String, Integer> packages(Version version) throws IOException {
    return world.read(web(version.number));
  }

  private static ImageReference web(@Nullable Integer number) {
    return new ImageReference("web", number);
  }

  private static byte[] disk(Map<String, Integer> packages, Version version) {
    String text =
        String.join("\n", SimulatedOperations.lines(packages)) + "\nchange" + version.age + " 1";
    return Arrays.copyOf(text.getBytes(StandardCharsets.UTF_8), 4096);
  }
}
