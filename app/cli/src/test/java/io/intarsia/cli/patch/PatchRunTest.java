package io.intarsia.cli.patch;

import static io.intarsia.cli.patch.SimulatedOperations.BASE;
import static io.intarsia.cli.patch.SimulatedOperations.BUILD;
import static io.intarsia.cli.patch.SimulatedOperations.CLASH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.MemorySource;
import io.intarsia.catalog.AcceptedGaps;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.catalog.Omission;
import io.intarsia.catalog.Omission.Cause;
import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.PatchAttempt.Result;
import io.intarsia.catalog.PatchOption;
import io.intarsia.catalog.PatchOption.Kind;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.command.notify.Alert;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.AtMost;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.status.ImageOptions;
import io.intarsia.maintain.patch.Family;
import io.intarsia.maintain.patch.PatchOperations;
import io.intarsia.maintain.patch.PatchOptions;
import io.intarsia.maintain.patch.PatchOutcome;
import io.intarsia.maintain.patch.PatchRun;
import io.intarsia.server.alert.HealthCheck;
import io.intarsia.store.session.Coordination.Lock;
import io.intarsia.store.session.LocalCoordination;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The decisions of {@code patch}. Each image has a package of its own name. */
class PatchRunTest {
  private static final List<String> IMAGES = List.of(BASE, "web", "shop", "db");
  private static final PatchOptions DEFAULTS =
      new PatchOptions(false, false, false, true, ImageOptions.NONE, AcceptedGaps.NONE);

  private final LibraryServices library;
  private final Path disk;
  private final SimulatedOperations world;

  /** The default versions that a user has chosen, or that have been checked. */
  private final Map<String, ImageReference> accepted = new HashMap<>();

  /** For each image, the package versions that a rollback has taken out of it. */
  private final Map<String, Set<String>> withdrawn = new HashMap<>();

  private final Set<ImageReference> rejected = new HashSet<>();
  private final Set<Result> seen = EnumSet.noneOf(Result.class);
  private Duration ahead = Duration.ZERO;
  private String reason = "";

  /** Passes through every handler, as the death of the process would. */
  private static final class Killed extends Error {
    private static final long serialVersionUID = 1;
  }

  PatchRunTest(@TempDir Path directory) throws IOException {
    library = LocalServices.of(Libraries.create(directory.resolve("store"), 64 << 10));
    library.changeSettings(settings -> settings.withUndeleteDays(0));
    disk = directory.resolve("disk");
    world = new SimulatedOperations(library, disk);
    world.download(false);
    accepted.put(BASE, defaultOf(BASE));
    edit(BASE, "web", packages -> packages.put("web", 1));
    edit("web", "shop", packages -> packages.put("shop", 1));
    edit(BASE, "db", packages -> packages.put("db", 1));
    IMAGES.forEach(name -> world.repository.put(name, 1));
  }

  @AfterEach
  void close() throws IOException {
    library.close();
  }

  private ImageReference defaultOf(String image) throws IOException {
    return new ImageReference(image, library.image(image).defaultVersion());
  }

  private void edit(String from, String image, Consumer<Map<String, Integer>> change)
      throws IOException {
    Map<String, Integer> packages = world.read(defaultOf(from));
    change.accept(packages);
    packages.put(image + "-edit", versionCount());
    ImageReference created =
        world.store(CheckInRequest.builder(image).derivedFrom(defaultOf(from)), packages);
    if (!defaultOf(image).equals(created)) {
      library.setDefault(image, Objects.requireNonNull(created.version()));
    }
    accepted.put(image, created);
  }

  private int versionCount() throws IOException {
    return library.removed(null).size()
        + library.list().stream().mapToInt(ImageSummary::versions).sum();
  }

  private String publish(String name) {
    return name + " " + world.repository.merge(name, 1, Integer::sum);
  }

  /** Returns the results in the order of the names. */
  private String patch(PatchOptions options, List<String> images) throws IOException {
    List<PatchOutcome> outcomes =
        new PatchRun(
                library,
                new Family(library),
                world,
                options,
                InstantSource.offset(InstantSource.system(), ahead),
                _ -> {})
            .run(images.reversed(), 1);
    for (PatchOutcome outcome : outcomes) {
      seen.add(outcome.result());
      reason = String.valueOf(outcome.reason());
      assertThat(String.valueOf(outcome.reason())).doesNotContain("java.");
      if (outcome.after().state() == ReleaseState.REJECTED) {
        assertThat(outcome.reason()).doesNotContain("timeout");
        rejected.add(Objects.requireNonNull(outcome.to()).reference());
      }
    }
    return outcomes.stream()
        .sorted(Comparator.comparing(each -> images.indexOf(each.from().name())))
        .map(each -> each.result().word())
        .collect(Collectors.joining(" "));
  }

  private String patch() throws IOException {
    return patch(DEFAULTS, IMAGES);
  }

  private String patchWithoutWork() throws IOException {
    int versions = versionCount();
    int boots = world.booted.size();
    String results = patch();
    assertThat(versionCount()).as(results).isEqualTo(versions);
    assertThat(world.booted).hasSize(boots);
    return results;
  }

  private static PatchOptions with(Kind kind, String... values) {
    var given = ImageOptions.NONE.overriddenBy(List.of(PatchOption.of(kind, values)));
    return new PatchOptions(false, false, false, true, given, AcceptedGaps.NONE);
  }

  private void save(String image, Kind kind, String... values) throws IOException {
    var change = new ImageOptions.Change(List.of(PatchOption.of(kind, values)), List.of(), null);
    library.releases().saveOptions(image, change);
  }

  @Test
  void eachImageGetsItsSavedOptionsAndACorrectedTestIsTriedAtOnce() throws IOException {
    save(BASE, Kind.TEST, "false");
    save("web", Kind.NO_BOOT, PatchOption.YES);
    world.upstream++;
    assertThat(patch()).isEqualTo("rejected blocked blocked blocked");
    assertThat(patchWithoutWork()).isEqualTo("rejected blocked blocked blocked");

    save(BASE, Kind.TEST, "true");
    save("db", Kind.TEST, "false");
    assertThat(patch()).isEqualTo("released released released rejected");
    assertThat(world.booted).map(ImageReference::name).containsExactly(BASE, BASE, "db");
    assertThat(patchWithoutWork()).isEqualTo("current current current rejected");
    assertThat(patch(with(Kind.TEST), IMAGES)).isEqualTo("current current current rejected");
    assertThat(
            patch(
                new PatchOptions(
                    false, false, true, true, with(Kind.TEST).image(), AcceptedGaps.NONE),
                IMAGES))
        .isEqualTo("current current current released");

    publish("db");
    assertThat(patch()).endsWith("rejected");
    save("db", Kind.EXCLUDE, PatchOption.YES);
    assertThat(alerts()).noneMatch(alert -> alert.kind() == Alert.Kind.PATCH);
  }

  @ParameterizedTest
  @CsvSource({"TEST, true", "TEST, false", "RUN, true", "RUN, false"})
  void droppingTheCheckThatRejectedAnUpdateDoesNotReleaseIt(Kind check, boolean isDownload)
      throws IOException {
    List<String> base = List.of(BASE);
    if (isDownload) {
      world.upstream++;
    } else {
      publish(BASE);
    }
    assertThat(patch(with(check, "false"), base)).isEqualTo("rejected");
    ahead = Duration.ofDays(2);
    world.settings = Map.of(PatchOperations.Setting.ENV, "other");
    assertThat(patch(DEFAULTS, base)).isEqualTo("rejected");
    assertThat(patch(with(Kind.NO_BOOT, PatchOption.YES), base)).isEqualTo("rejected");
    save(BASE, check, "true");
    assertThat(patch(DEFAULTS, base)).as("with the saved check instead").isEqualTo("rejected");
    assertThat(status(BASE).problem()).containsOnlyOnce("--retry");
    assertThat(patch(with(check, "corrected"), base)).isEqualTo("released");
  }

  /**
   * Release 0.8.0 recorded the package changes of a step, but neither its inputs nor its options.
   */
  @Test
  void aRejectionByAnEarlierReleaseStandsUntilTheUpdateChanges() throws IOException {
    List<String> db = List.of("db");
    publish("db");
    assertThat(patch(with(Kind.TEST, "false"), db)).isEqualTo("rejected");
    VersionStatus.PatchStep step = Objects.requireNonNull(status("db@2").patchStep());
    var earlier =
        new VersionStatus.PatchStep(step.kind(), step.from(), step.packages(), "", null, false);
    library.releases().record(ImageReference.parse("db@2"), VersionStatus.of(earlier));
    assertThat(patch(DEFAULTS, db)).isEqualTo("rejected");
    assertThat(library.versions("db")).hasSize(2);
    publish("db");
    assertThat(patch(DEFAULTS, db)).isEqualTo("released");
  }

  private String patchAndRun(String command) throws IOException {
    return patch(with(Kind.RUN, command), List.of(BASE, "db"));
  }

  @Test
  void theCommandRunsOnceAfterEachUpdateOrRebase() throws IOException {
    assertThat(patchAndRun("stamp")).isEqualTo("current current");
    assertThat(world.commands).isZero();

    world.upstream++;
    assertThat(patchAndRun("false")).isEqualTo("rejected blocked");
    assertThat(patchAndRun("false")).isEqualTo("rejected blocked");
    assertThat(world.commands).isEqualTo(1);

    assertThat(patchAndRun("stamp")).isEqualTo("released released");
    assertThat(world.read(defaultOf(BASE))).containsEntry("stamp", 1);
    assertThat(world.commands).isEqualTo(3);

    publish("db");
    assertThat(patchAndRun("false")).isEqualTo("current rejected");
    assertThat(patchAndRun("false")).isEqualTo("current rejected");
    assertThat(patchAndRun("true")).isEqualTo("current released");
    assertThat(patchAndRun("stamp")).isEqualTo("current current");
    assertThat(world.commands).isEqualTo(5);
  }

  private VersionStatus status(String version) throws IOException {
    return library.show(ImageReference.parse(version)).summary().status();
  }

  @Test
  void aRejectionBlocksOnlyDescendantsAndDoesNotPileUp() throws IOException {
    for (int night = 0; night < 3; night++) {
      publish(BASE);
      world.broken.add(publish("web"));
      assertThat(patch()).isEqualTo("released rejected blocked released");
    }
    assertThat(library.versions("web")).as("the release, a rebase and its upgrade").hasSize(3);
    assertThat(Objects.requireNonNull(status("shop").scan()).findings()).isEqualTo(2);
    assertThat(status("web").problem()).contains("web@7 was rejected");
    assertThat(HealthCheck.of(LocalServices.of(library), null, Instant.now()).alerts())
        .filteredOn(alert -> alert.kind() == Alert.Kind.PATCH)
        .extracting(Alert::subject)
        .containsExactly("web");
    assertThat(patchWithoutWork()).isEqualTo("current rejected blocked current");
    assertThat(patch(DEFAULTS, List.of("shop"))).as("in a job of its own").isEqualTo("blocked");

    world.broken.clear();
    assertThat(
            patch(
                new PatchOptions(false, false, true, true, ImageOptions.NONE, AcceptedGaps.NONE),
                IMAGES))
        .isEqualTo("current released released current");
    assertThat(status("web@1").problem()).isEmpty();
  }

  @Test
  void rejectsOnlyAServiceThatDidNotFailBefore() throws IOException {
    world.failing.addAll(List.of("db 1", publish("db"), publish("shop")));
    assertThat(patch()).isEqualTo("current current rejected released");
    assertThat(status("shop@2").reason()).isEqualTo("shop failed to start, unlike in shop@1");

    world.reportsServices = false;
    world.failing.add(publish("db"));
    assertThat(patch())
        .as("an old failure must not hide that the list is incomplete")
        .endsWith("rejected");
  }

  /** With a token of the images' owner that may only add versions. */
  private LocalServices adder() throws IOException {
    var token = new AtMost(AccessRight.WRITE, Set.of());
    return LocalServices.of(library)
        .forUser(new Principal(Principal.ofProcess().name(), Set.of(), true, token));
  }

  @Test
  void aTokenThatMayOnlyAddCannotExcuseAFailingService() throws IOException {
    var excuse =
        VersionStatus.of(
                new VersionStatus.Boot(
                    VersionStatus.Boot.Result.PASSED, "", true, List.of("db", "shop"), null))
            .with(
                VersionStatus.of(
                    new VersionStatus.Scan(
                        true, 9, new VersionStatus.Fixable(0, 0, 0, 0, 0), null)));
    publish("db");
    patch();
    try (LocalServices adder = adder()) {
      for (String version : List.of("db@2", "shop@1")) {
        VersionStatus before = status(version);
        adder.releases().record(ImageReference.parse(version), excuse);
        assertThat(status(version)).isEqualTo(before);
      }
      ImageReference own =
          new SimulatedOperations(adder, disk)
              .store(CheckInRequest.builder("shop"), world.read(defaultOf("shop")));
      adder.releases().record(own, excuse);
      assertThat(status("shop@2").boot()).isNotNull();
    }
    world.failing.addAll(List.of(publish("db"), publish("shop")));
    assertThat(patch()).isEqualTo("current current rejected rejected");
  }

  @Test
  void aTokenThatMayOnlyAddCannotSilenceTheAlertAboutATimer() throws IOException {
    Instant later = Instant.now().plus(Duration.ofDays(9));
    library.releases().recordTimer("real", null, IMAGES);
    try (LocalServices adder = adder()) {
      adder.releases().recordTimer("other", later, IMAGES);
    }
    assertThat(LocalServices.of(library).stoppedPatchTimers(later)).hasSize(1);
  }

  @Test
  void addingABackupOrItsMessageDoesNotHideAnImage() throws IOException {
    String message = "backup of the VM db, while it was off";
    var machine =
        new GivenMachine(
            List.of(new GivenMachine.Disk(new MemorySource("vda", new byte[4096]), 0, null)),
            List.of(new Attachment("domain.xml", new byte[1])),
            null);
    try (LocalServices adder = adder()) {
      new SimulatedOperations(adder, disk)
          .store(CheckInRequest.builder("db").message(message), world.read(defaultOf("db")));
      for (String image : List.of("shop", "vm", "vm")) {
        adder.checkIn(
            machine, CheckInRequest.builder(image).message(message).build(), Progress.none());
      }
    }
    assertThat(library.releases().preserved()).containsOnlyKeys("shop", "vm");
    assertThat(library.releases().changeable()).containsExactlyInAnyOrderElementsOf(IMAGES);
    publish("db");
    assertThat(patch()).isEqualTo("current current unsupported released");
  }

  @Test
  void aStaleFeedIsReportedAndHoldsBackOnlyAGatedUpdateUntilItIsRenewed() throws IOException {
    world.feedProblems = List.of("the feed is stale");
    publish("db");
    PatchRun run =
        new PatchRun(
            library, new Family(library), world, DEFAULTS, InstantSource.system(), _ -> {});
    PatchOutcome outcome = run.run(List.of("db"), 1).getFirst();
    assertThat(outcome.result()).isEqualTo(Result.RELEASED);
    assertThat(outcome.gaps()).map(Gap::kind).containsExactly(GapKind.FEED);
    assertThat(alerts())
        .singleElement()
        .asString()
        .contains("db@2", "is stale", "--allow-incomplete=Debian");

    var gated = with(Kind.REJECT_FINDINGS, "HIGH");
    publish("db");
    assertThat(patch(gated, IMAGES)).endsWith("failed");
    assertThat(status("db@2").problem()).contains("the feed is stale", "upgrading.md");
    world.feedProblems = List.of();
    assertThat(patch(gated, IMAGES)).endsWith("released");
    assertThat(defaultOf("db")).hasToString("db@3");
    assertThat(alerts()).isEmpty();
  }

  private List<Alert> alerts() throws IOException {
    return HealthCheck.of(LocalServices.of(library), null, Instant.now()).alerts();
  }

  @Test
  void theAlertAboutAnUnreachableLoopbackMirrorNamesTheOption() throws IOException {
    publish("db");
    world.meanwhile =
        _ -> {
          throw new IOException("cannot check for updates\nFailed to fetch http://127.0.0.1:3142/");
        };
    assertThat(patch(DEFAULTS, List.of("db"))).isEqualTo("failed");
    assertThat(alerts()).anyMatch(alert -> alert.toString().contains("--allow-address"));
  }

  @Test
  void aRollbackDuringTheTestStands() throws IOException {
    edit("db", "db", packages -> packages.put("mistake", 1));
    publish("db");
    world.meanwhile = _ -> library.setDefault("db", 1);
    assertThat(patch()).endsWith("failed");
    assertThat(defaultOf("db")).hasToString("db@1");
  }

  @Test
  void doesNotRepeatSeveralWithdrawnReleasesEvenIfTheyWereRemoved() throws IOException {
    for (String name : List.of(BASE, "db")) {
      publish(name);
      assertThat(patch(DEFAULTS, List.of("db"))).isEqualTo("released");
    }
    library.remove(defaultOf("db"), false);
    library.remove(defaultOf("db"), false);
    assertThat(patch(DEFAULTS, List.of("db"))).isEqualTo("withdrawn");
    assertThat(library.versions("db")).hasSize(1);
    edit("db", "db", packages -> packages.put("unrelated", 1));
    assertThat(patch(DEFAULTS, List.of("db"))).isEqualTo("withdrawn");
  }

  @Test
  void aWithdrawnPackageStaysOutOfTheFamilyWhateverElseChanges() throws IOException {
    publish("web");
    patch();
    library.setDefault("shop", 1);
    library.setDefault("web", 1);
    edit("web", "web", packages -> packages.put("unrelated", 1));
    publish(BASE);
    assertThat(patch()).isEqualTo("released released released released");
    assertThat(world.read(defaultOf("shop"))).containsEntry(BASE, 2).containsEntry("web", 1);
    assertThat(status("web").omissions()).containsExactly(new Omission(Cause.WITHDRAWN, "web 2"));
    assertThat(patchWithoutWork()).isEqualTo("current withdrawn withdrawn current");

    patch(
        new PatchOptions(false, false, true, true, ImageOptions.NONE, AcceptedGaps.NONE),
        List.of("web", "shop"));
    assertThat(world.read(defaultOf("shop"))).containsEntry("web", 2);
    assertThat(patchWithoutWork()).isEqualTo("current current current current");
  }

  @Test
  void aBaseThatWouldUndoARollbackIsLeftOutButOtherUpdatesAreNot() throws IOException {
    publish(BASE);
    patch();
    library.setDefault("db", 1);
    edit(BASE, BASE, packages -> packages.put("motd", 1));
    publish("db");
    assertThat(patch()).endsWith("released");
    assertThat(world.read(defaultOf("db"))).containsEntry(BASE, 1).containsEntry("db", 2);
    publish(BASE);
    assertThat(patch()).endsWith("released");
    assertThat(world.read(defaultOf("db"))).containsEntry(BASE, 3).containsKey("motd");
  }

  @Test
  void aFaultOfTheHostIsRetriedButOneOfTheUpdateIsNot() throws IOException {
    world.uninstallable.add(publish("shop"));
    publish("db");
    world.starved.add("db");
    assertThat(patch()).isEqualTo("current current rejected failed");
    world.starved.clear();
    assertThat(patch()).isEqualTo("current current rejected released");
    assertThat(world.installations).isEqualTo(2);
    assertThat(results("shop")).containsExactly(Result.REJECTED);
    assertThat(results("db")).containsExactly(Result.RELEASED, Result.FAILED);
  }

  @ParameterizedTest
  @CsvSource({"db 2, db", "stamp, db", "stamp, base"})
  void aFailedProgramIsTriedAgainOnALaterNight(String failing, String updated) throws IOException {
    List<String> db = List.of("db");
    publish(updated);
    patch(DEFAULTS, List.of(BASE));
    save("db", Kind.RUN, "stamp");
    world.uninstallable.add(failing);
    assertThat(patch(DEFAULTS, db)).isEqualTo("rejected");
    assertThat(reason).contains("tried again after 2").doesNotContain("earlier run");

    world.uninstallable.clear();
    assertThat(patch(DEFAULTS, db)).isEqualTo("rejected");
    assertThat(reason).contains("an earlier run", "tried again after 2");
    assertThat(results("db")).containsExactly(Result.REJECTED);

    ahead = Duration.ofHours(23);
    assertThat(patch(DEFAULTS, db)).isEqualTo("released");
    assertThat(world.read(defaultOf("db"))).containsEntry(updated, 2).containsEntry("stamp", 1);
  }

  @Test
  void aFailedBootIsTriedAgainWithAnotherSettingButNotOnALaterNight() throws IOException {
    List<String> db = List.of("db");
    world.broken.add(publish("db"));
    world.settings = Map.of(PatchOperations.Setting.TIMEOUT, "short");
    assertThat(patch(DEFAULTS, db)).isEqualTo("rejected");
    world.broken.clear();
    ahead = Duration.ofDays(30);
    assertThat(patch(DEFAULTS, db)).isEqualTo("rejected");
    assertThat(reason).contains("an earlier run", "when the update changes");
    world.settings = Map.of(PatchOperations.Setting.TIMEOUT, "long");
    assertThat(patch(DEFAULTS, db)).isEqualTo("released");
  }

  @Test
  void anIncompleteImageSaysWhatIsLeftAndBlocksNothing() throws IOException {
    publish(BASE);
    world.offline.add("web");
    world.keptBack.add("db");
    world.untrusted.add(BASE);
    publish("db");
    assertThat(patch()).isEqualTo("released released released released");
    assertThat(patchWithoutWork()).isEqualTo("current incomplete current incomplete");
    assertThat(patch(DEFAULTS, List.of("shop"))).isEqualTo("current");
    assertThat(status("db").omissions()).containsExactly(new Omission(Cause.KEPT_BACK, "db"));
    assertThat(alerts()).filteredOn(each -> each.kind() == Alert.Kind.PATCH).hasSize(2);
    assertThat(alerts().toString())
        .contains(
            "--allow-incomplete=mirror", "--allow-incomplete=db", "--allow-incomplete=upstream");

    var accepting = AcceptedGaps.of(List.of("web:mirror", "db", "upstream"));
    assertThat(
            patch(
                new PatchOptions(false, false, false, true, ImageOptions.NONE, accepting), IMAGES))
        .isEqualTo("current current current current");
    assertThat(alerts()).noneMatch(each -> each.kind() == Alert.Kind.PATCH);
    assertThat(alerts().toString()).doesNotContain("--allow-incomplete");
  }

  @Test
  void whatARebaseLeavesOutIsAGapUnlessAnUpdateFollows() throws IOException {
    world.rebaseGaps =
        List.of(
            Gap.of(GapKind.BASE_CHANGE, "db", null, "/boot/grub/i386-pc", "it is old"),
            Gap.of(GapKind.KEPT_BACK, "db", null, "db", "it was downgraded"));
    publish(BASE);
    publish("db");
    PatchRun run =
        new PatchRun(
            library, new Family(library), world, DEFAULTS, InstantSource.system(), _ -> {});

    PatchOutcome db = run.run(List.of(BASE, "db"), 1).getLast();

    assertThat(db.result()).isEqualTo(Result.RELEASED);
    assertThat(db.gaps()).map(Gap::kind).containsExactly(GapKind.BASE_CHANGE);
    assertThat(alerts().toString()).contains("--allow-incomplete=/boot/grub/i386-pc");
  }

  @Test
  void aCandidateWhoseChangesWereNotAccountedForIsReplaced() throws IOException {
    publish("db");
    world.meanwhile =
        _ -> {
          if (library.versions("db").size() > 1) {
            throw new Killed();
          }
        };
    assertThatThrownBy(this::patch).isInstanceOf(Killed.class);
    PatchAttempt killed = library.releases().attempts("db", 1).getFirst();
    assertThat(killed.result()).isEqualTo(Result.UNFINISHED);
    assertThat(Objects.requireNonNull(status("db@2").patchStep()).inputs())
        .isEqualTo(killed.inputs());

    world.meanwhile = _ -> {};
    assertThat(patch()).endsWith("released");
    assertThat(library.versions("db")).map(VersionSummary::version).containsExactly(1, 3);
  }

  private List<Result> results(String image) throws IOException {
    return library.releases().attempts(image, 10).stream().map(PatchAttempt::result).toList();
  }

  @Test
  void aHoldEndsTheRollbackOfAnUpdateThatCameWithTheBase() throws IOException {
    publish(BASE);
    patch();
    library.setDefault("db", 1);
    edit("db", "db", packages -> packages.put("unrelated", 1));
    assertThat(patch()).endsWith("withdrawn");
    edit("db", "db", packages -> packages.put(SimulatedOperations.HOLD + BASE, 1));
    assertThat(patch()).endsWith("released");
    assertThat(world.read(defaultOf("db"))).containsEntry(BASE, 1);
  }

  @Test
  void retentionKeepsThePreviousReleaseDespiteIntermediateVersions() throws IOException {
    publish(BASE);
    publish("db");
    patch();
    assertThat(library.removeAllButLast("db", 2, false).versions()).isEmpty();
    assertThat(library.removeAllButLast("db", 1, false).versions()).containsExactly(1);
  }

  @Test
  void aJobThatAnotherHasOvertakenFindsTheImageCurrent() throws IOException {
    publish("db");
    world.meanwhile =
        _ -> {
          world.meanwhile = _ -> {};
          assertThat(patch()).endsWith("released");
        };
    assertThat(patch()).endsWith("current");
    assertThat(library.versions("db")).hasSize(2);
  }

  @Test
  void candidatesWaitUntilTheUserReleasesOrRemovesThem() throws IOException {
    publish(BASE);
    publish("web");
    long records = library.log(null, null).getLast().record();
    assertThat(
            patch(
                new PatchOptions(true, false, false, true, ImageOptions.NONE, AcceptedGaps.NONE),
                IMAGES))
        .isEqualTo("pending pending pending pending");
    library.describe("db", "next record");
    assertThat(library.log(null, null).getLast().record()).isEqualTo(records + 1);

    assertThat(
            patch(
                new PatchOptions(false, true, false, true, ImageOptions.NONE, AcceptedGaps.NONE),
                IMAGES))
        .isEqualTo("candidate candidate candidate candidate");
    assertThat(library.list()).allMatch(image -> image.defaultVersion() == 1);
    assertThat(patchWithoutWork()).isEqualTo("candidate candidate candidate candidate");
    publish("db");
    assertThat(patchWithoutWork()).isEqualTo("candidate candidate candidate candidate");

    library.remove(ImageReference.parse("db@2"), false);
    assertThat(patch()).isEqualTo("candidate candidate candidate released");
    library.setDefault(BASE, 2);
    assertThat(patch()).isEqualTo("current candidate candidate released");
  }

  private ImageReference keptEdit(ImageReference parent) throws IOException {
    Map<String, Integer> packages = world.read(parent);
    packages.put("kept", versionCount());
    return world.store(
        CheckInRequest.builder(parent.name()).derivedFrom(parent).keepDefault(true), packages);
  }

  @Test
  void waitsOnlyForAUsersCandidateOfTheCurrentRelease() throws IOException {
    ImageReference first = keptEdit(defaultOf("web"));
    publish("web");
    publish("shop");
    assertThat(patch()).isEqualTo("current candidate released current");
    assertThat(patch(DEFAULTS, List.of("shop"))).isEqualTo("current");
    assertThat(alerts())
        .filteredOn(each -> each.kind() == Alert.Kind.PATCH)
        .singleElement()
        .asString()
        .contains("intarsia default " + first);

    ImageReference second = keptEdit(defaultOf("web"));
    library.setDefault("web", Objects.requireNonNull(second.version()));
    assertThat(alerts()).noneMatch(each -> each.kind() == Alert.Kind.PATCH);
    assertThat(patch()).isEqualTo("current released released current");
    assertThat(world.read(defaultOf("web"))).containsEntry("web", 2).containsKey("kept");

    keptEdit(second);
    publish("web");
    assertThat(patch()).as("after a lost race").isEqualTo("current released released current");
  }

  @Test
  void doesNotOvertakeACandidateThatIsAddedDuringTheRun() throws IOException {
    publish("db");
    world.meanwhile =
        _ -> {
          world.meanwhile = _ -> {};
          keptEdit(defaultOf("db"));
        };
    assertThat(patch()).endsWith("candidate");
    library.remove(ImageReference.parse("db@2"), false);
    assertThat(patch()).endsWith("released");
  }

  @Test
  void carriesTheUsersChangesOverToEachNewDownload() throws IOException {
    edit(BASE, BASE, packages -> packages.put("mine", 1));
    for (world.upstream = 2; world.upstream <= 3; world.upstream++) {
      publish(BASE);
      patch();
      library.removeAllButLast(BASE, 1, false);
      assertThat(world.read(defaultOf(BASE)))
          .containsEntry(BUILD, world.upstream)
          .containsKey("mine");
    }
  }

  @Test
  void ignoresAWithdrawnDownloadButStillInstallsUpdates() throws IOException {
    world.upstream++;
    patch(DEFAULTS, List.of(BASE));
    library.setDefault(BASE, 1);
    publish(BASE);
    assertThat(patch(DEFAULTS, List.of(BASE))).isEqualTo("released");
    assertThat(world.read(defaultOf(BASE))).containsEntry(BUILD, 1).containsEntry(BASE, 2);
  }

  @Test
  void discardsOnlyTheUsersOwnUnusedCandidates() throws IOException {
    publish("db");
    publish("shop");
    patch(new PatchOptions(false, true, false, true, ImageOptions.NONE, AcceptedGaps.NONE), IMAGES);
    world.store(CheckInRequest.builder("web").keepDefault(true), Map.of("by-hand", 1));
    world.store(
        CheckInRequest.builder("trial").derivedFrom(ImageReference.parse("shop@2")),
        Map.of("trial", 1));
    library.changeAccess("db", List.of(new AccessGrant("other", AccessRight.WRITE)));
    try (LocalServices other =
        LocalServices.of(library).forUser(new Principal("other", Set.of(), false))) {
      other.releases().discard(ImageReference.parse("db@2"));
    }
    for (String version : List.of("db@1", "web@2", "shop@2")) {
      library.releases().discard(ImageReference.parse(version));
    }
    assertThat(library.removed(null)).isEmpty();
    library.releases().discard(ImageReference.parse("db@2"));
    assertThat(library.removed(null)).hasSize(1);
  }

  @Test
  void aCandidateThatIsPublishedWhileItsRemovalWaitsForTheLockStays() throws Exception {
    publish("db");
    patch(
        new PatchOptions(false, true, false, true, ImageOptions.NONE, AcceptedGaps.NONE),
        List.of("db"));
    ImageReference candidate = ImageReference.parse("db@2");
    var request = new PublishService.Request(candidate, true, 0, false);
    library.publishing().publish(request, Progress.none()); // the next one needs the lock only once
    library.publishing().unpublish(candidate, null);
    var publishing = new FutureTask<>(() -> library.publishing().publish(request, Progress.none()));
    var discarding =
        new FutureTask<>(() -> {
          library.releases().discard(candidate);
          return true;
        });
    try (var _ = new LocalCoordination(disk.resolveSibling("store")).lock(Lock.COMMIT)) {
      queueForTheLock(publishing);
      queueForTheLock(discarding);
    }
    publishing.get();
    discarding.get();
    assertThat(library.removed(null)).isEmpty();
  }

  private static void queueForTheLock(Runnable task) throws InterruptedException {
    Thread thread = Thread.ofPlatform().daemon().start(task);
    Instant deadline = Instant.now().plusSeconds(120);
    while (Stream.of(thread.getStackTrace())
            .noneMatch(frame -> frame.getClassName().equals(LocalCoordination.class.getName()))
        || thread.getState() != Thread.State.WAITING) {
      assertThat(Instant.now()).isBefore(deadline);
      assertThat(thread.join(Duration.ofMillis(1))).as("it ended without the lock").isFalse();
    }
  }

  @Test
  void survivesNinetyNights() throws IOException {
    long seed = Long.getLong("intarsia.seed", 1);
    Random random = new Random(seed);
    for (int night = 1; night <= 90; night++) {
      try {
        day(random);
        day(random);
        night(random);
        if (night % 6 == 0) {
          removeObstaclesAndCatchUp();
        }
      } catch (AssertionError e) {
        throw new AssertionError(
            "night " + night + " of -Dintarsia.seed=" + seed + ": " + e.getMessage(), e);
      }
    }
    assertThat(seen)
        .contains(
            Result.REJECTED, Result.WITHDRAWN, Result.BLOCKED, Result.FAILED, Result.INCOMPLETE);
  }

  private void day(Random random) throws IOException {
    String image = IMAGES.get(random.nextInt(IMAGES.size()));
    switch (random.nextInt(12)) {
      case 0 -> world.upstream++;
      case 1 -> world.broken.add(publish(image));
      case 2 -> world.failing.add(publish(image));
      case 3 -> edit("web", "web", packages -> packages.put(CLASH, 1));
      case 4, 5 -> goBack(image, random.nextBoolean());
      case 6 -> library.removeAllButLast(image, 1 + random.nextInt(4), false);
      case 7 -> library.gc(false, Progress.none());
      case 8 -> world.uninstallable.add(publish(image));
      default -> publish(image);
    }
  }

  private void goBack(String image, boolean removes) throws IOException {
    checkReleases();
    List<VersionSummary> releases =
        library.versions(image).stream()
            .filter(each -> each.status().state() == ReleaseState.RELEASED)
            .toList();
    if (releases.size() > 1) {
      VersionSummary previous = releases.get(releases.size() - 2);
      withdraw(library.show(defaultOf(image)).summary(), previous);
      if (removes) {
        library.remove(defaultOf(image), false);
      } else {
        library.setDefault(image, previous.version());
      }
      assertThat(defaultOf(image)).isEqualTo(previous.reference());
      accepted.put(image, previous.reference());
    }
  }

  /** Retention may have removed releases in between, whose packages are not withdrawn. */
  private void withdraw(VersionSummary version, VersionSummary previous) throws IOException {
    VersionStatus.PatchStep step = version.status().patchStep();
    if (step != null && step.isAccounted() && step.from() == previous.version()) {
      Set<String> brought = new HashSet<>(world.packages(version.reference()));
      brought.removeAll(world.packages(previous.reference()));
      withdrawn.computeIfAbsent(version.image(), _ -> new HashSet<>()).addAll(brought);
    }
  }

  private void night(Random random) throws IOException {
    String victim = IMAGES.get(random.nextInt(IMAGES.size()));
    switch (random.nextInt(8)) {
      case 0, 1 -> world.starved.add(victim);
      case 2, 3 -> world.offline.add(victim);
      case 4 -> world.feedProblems = List.of("the feed is down");
      default -> {}
    }
    world.meanwhile =
        image -> {
          int event = random.nextInt(25);
          if (event < 4) {
            world.meanwhile = _ -> {};
          }
          switch (event) {
            case 0 -> throw new Killed();
            case 1 -> patch();
            case 2 -> goBack(image, random.nextBoolean());
            case 3 -> throw new IOException("the store is full");
            default -> checkReleases();
          }
        };
    try {
      patch();
    } catch (Killed _) {
      // The next night takes up the work.
    }
    world.meanwhile = _ -> {};
    world.starved.clear();
    world.offline.clear();
    world.feedProblems = List.of();
    checkReleases();
  }

  private void checkReleases() throws IOException {
    for (String image : IMAGES) {
      ImageReference version = defaultOf(image);
      if (!version.equals(accepted.put(image, version))) {
        Map<String, Integer> packages = world.read(version);
        assertThat(version).isIn(world.booted);
        assertThat(rejected).doesNotContain(version);
        assertThat(SimulatedOperations.lines(packages))
            .as("withdrawn before %s", version)
            .noneMatch(withdrawn.getOrDefault(image, Set.of())::contains);
        assertThat(SimulatedOperations.lines(packages))
            .noneMatch(world.broken::contains)
            .noneMatch(world.failing::contains);
        assertThat(status(version.toString()).conflicts()).isNull();
        assertThat(status(version.toString()).scan()).isNotNull();
      }
    }
  }

  private void removeObstaclesAndCatchUp() throws IOException {
    world.upstream++;
    IMAGES.forEach(name -> world.repository.merge(name, 1, Integer::sum));
    edit("web", "web", packages -> packages.remove(CLASH));
    assertThat(patch()).isEqualTo("released released released released");
    checkReleases();
    for (String image : IMAGES) {
      Map<String, Integer> packages = world.read(defaultOf(image));
      assertThat(world.pending(packages)).isEmpty();
      assertThat(packages).containsEntry(BUILD, world.upstream);
    }
    assertThat(patchWithoutWork()).isEqualTo("current current current current");
  }
}
