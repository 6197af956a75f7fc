package io.intarsia.cli.command.organize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Omission;
import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.PatchInputs;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.cli.Deployment;
import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.AtMost;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.transfer.PushVersion;
import io.intarsia.live.LiveImages;
import io.intarsia.store.Access;
import io.intarsia.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The states of versions, and the default version that follows from them. */
class ReleaseStateTest {
  @TempDir Path home;

  @BeforeEach
  void createStores() throws IOException {
    Files.write(home.resolve("disk"), new byte[4096]);
    run("init", "--store ~/copy init");
  }

  private String[] words(String command) {
    return command.replace("add ", "checkin ~/disk ").replace("~", home.toString()).split(" ", -1);
  }

  private void run(String... commands) {
    Stream.of(commands).forEach(command -> Run.good(home, words(command)));
  }

  private String states(String options) {
    return Run.json(home, words(options + "versions web"))
        .valueStream()
        .map(each ->
            each.at("/status/state").asString() + (each.get("default").asBoolean() ? "*" : ""))
        .collect(Collectors.joining(" "));
  }

  private LibraryServices open() throws IOException {
    return LocalServices.of(Libraries.open(home.resolve(".intarsia")));
  }

  /** Adds a candidate as {@code patch} does. */
  private void addHeldBack() throws IOException {
    try (LibraryServices library = open()) {
      library.releases().holdDefault("web");
    }
    run("add web --keep-default");
  }

  private void reject(int number) throws IOException {
    try (LibraryServices library = open()) {
      library
          .releases()
          .record(
              new ImageReference("web", number),
              VersionStatus.of(ReleaseState.REJECTED, "it is broken"));
    }
  }

  @Test
  void aRemovalFallsBackToThePreviousRelease() {
    run("add web", "add web --keep-default", "add web", "default web@3", "add web");
    assertThat(states("")).isEqualTo("released candidate released* candidate");
    run("remove web@3");
    assertThat(states("")).isEqualTo("released* candidate candidate");
    assertThat(Run.at(home, "remove", "web@1").err()).contains("only released version");
    run("undelete web@3", "rebuild catalog", "verify");
    assertThat(states("")).isEqualTo("released candidate released* candidate");
    run("default web@1", "default web@4");
    assertThat(states("")).isEqualTo("released candidate withdrawn released*");
    run("remove web --all");
  }

  @Test
  void undoingARollbackEndsOnlyThePinThatItHasSet() {
    run("add web", "add web", "add web", "default web@1", "default web@2");
    assertThat(Run.good(home, "show", "web").text()).containsPattern("pinned to +web@2");
    assertThat(Run.good(home, "default", "web@3").text()).startsWith("unpinned");
    run("add web");
    assertThat(states("")).isEqualTo("released released released released*");

    run("default web@1", "add web", "default web@4");
    assertThat(states("")).as("what was held back stays so").endsWith("released* candidate");
    assertThat(Run.json(home, "list").at("/0/pinned").asBoolean()).isFalse();

    run("add web", "default web@6", "default web@1", "default web@6", "add web");
    assertThat(states("")).as("it was pinned before").endsWith("candidate released* candidate");
  }

  @Test
  void releasingAnOlderCandidateIsNoRollback() throws IOException {
    run("add web");
    addHeldBack();
    run("add web", "add web", "add shop --derived-from web@4", "remove web@3", "default web@2");
    assertThat(states("")).isEqualTo("released released* released");
    assertThat(Run.json(home, "list", "--removed").findValuesAsString("state"))
        .containsExactly("released");
    assertThat(Run.at(home, "--json", "outdated").text()).doesNotContain("withdrawn\": \"web");

    run("add web", "default web@5", "remove web@5");
    assertThat(states("")).as("the previous release").isEqualTo("released released* released");
    run("remove web@2");
    assertThat(states("")).isEqualTo("released released*");
    run("undelete web@2", "undelete web@5", "default web@2");
    assertThat(states("")).isEqualTo("released released* released withdrawn");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1234", "2143", "3412", "4321", "3124", "4132"})
  void undeletingRestoresStatesAndThePinInAnyOrder(String order) throws IOException {
    run("add web", "add web", "add web", "default web@2", "add web");
    reject(4);
    run("remove web@2", "remove web --all");
    order.chars().forEach(number -> run("undelete web@" + (char) number));
    run("rebuild catalog", "add web");
    assertThat(states("")).isEqualTo("released released* withdrawn rejected candidate");
  }

  @Test
  void onlyAnotherReleaseKeepsAnUndeletedVersionFromItsPlace() {
    run("add web", "add web", "remove web@2", "add web --keep-default", "undelete web@2");
    assertThat(states("")).isEqualTo("released released* candidate");

    run("remove web@2", "default web@1", "default web@3", "remove web@3", "undelete web@2");
    assertThat(states("")).isEqualTo("released* withdrawn");
    run("undelete web@3");

    run("default web@3", "remove web@3", "add web", "undelete web@3", "add web");
    assertThat(states("")).isEqualTo("released withdrawn released released released*");
  }

  @Test
  void anUndeletedCandidateStaysHeldBackUntilAnOrdinaryVersionFollows() {
    run(
        "add web",
        "add web --keep-default",
        "remove web@2",
        "default web newest",
        "undelete web@2");
    assertThat(states("")).isEqualTo("released* candidate");
    run("add web");
    assertThat(states("")).isEqualTo("released candidate released*");
  }

  @Test
  void aFirstVersionCanBeACandidateAndAnExplicitChoiceWarns() throws IOException {
    run("add web --keep-default", "add web --keep-default");
    reject(1);
    assertThat(states("")).isEqualTo("rejected* candidate");
    assertThat(Run.at(home, "remove", "web@1").err()).contains("first choose another");
    assertThat(Run.good(home, "show", "web").text())
        .contains("rejected: it is broken (", "never scanned");
    assertThat(Run.at(home, "default", "web@1").err())
        .contains("although it was rejected: it is broken");
    reject(1);
    assertThat(states("")).isEqualTo("released* candidate");
  }

  @Test
  void aChangeToAnImageWithoutAReleaseIsHeldBackToo() throws IOException {
    run("add web --keep-default", "clone web vm");
    try (LibraryServices library = open();
        LiveImages images = new LiveImages(library);
        WritableDisk disk = images.open("vm")) {
      disk.write(0, new byte[] {1}, 0, 1);
    }
    run("commit vm web");
    assertThat(states("")).isEqualTo("candidate* candidate");
  }

  @Test
  void aCloneOfARemovedDefaultDoesNotReplaceThePreviousRelease() throws IOException {
    run("add web");
    Files.write(home.resolve("disk"), new byte[8192]);
    run("add web", "clone web vm", "remove web@2");
    try (LibraryServices library = open();
        LiveImages images = new LiveImages(library);
        WritableDisk disk = images.open("vm")) {
      disk.write(0, new byte[] {1}, 0, 1);
    }

    assertThat(Run.at(home, "commit", "vm", "web").err()).contains("lacks the changes of web@1");
    assertThat(states("")).isEqualTo("released* candidate");
  }

  @Test
  void onlyACompleteScanLowersTheCounts() throws IOException {
    run("add web");
    ImageReference web = new ImageReference("web", 1);
    var found = new VersionStatus.Fixable(1, 0, 0, 0, 0);
    var nothing = new VersionStatus.Fixable(0, 0, 0, 0, 0);
    try (LibraryServices library = open()) {
      library
          .releases()
          .record(web, VersionStatus.of(new VersionStatus.Scan(true, 3, found, null)));
      for (boolean isComplete : new boolean[] {false, true}) {
        library
            .releases()
            .record(web, VersionStatus.of(new VersionStatus.Scan(isComplete, 0, nothing, null)));
        assertThat(library.show(web).summary().status().signed(_ -> null).scan())
            .isEqualTo(
                new VersionStatus.Scan(
                    isComplete, isComplete ? 0 : 3, isComplete ? nothing : found, null));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"push --all ~/copy", "push web@N ~/copy"})
  void aPushCarriesEachChangeOfState(String push) throws IOException {
    String copy = "--store ~/copy ";
    run("add web", push.replace("N", "1"));
    addHeldBack();
    run(push.replace("N", "2"));
    assertThat(states(copy)).isEqualTo("released* candidate");
    reject(2);
    addHeldBack();
    run(push.replace("N", "2"), push.replace("N", "3"));
    assertThat(states(copy)).isEqualTo("released* rejected candidate");
    run("default web newest", push.replace("N", "3"));
    assertThat(states(copy)).isEqualTo("released rejected released*");
    assertThat(Run.json(home, words(copy + "versions web")).findValues("status"))
        .isEqualTo(Run.json(home, "versions", "web").findValues("status"));
  }

  @Test
  void aTokenThatMayOnlyAddPushesTheStatesOfItsOwnVersionsOnly() throws IOException {
    var token = new AtMost(AccessRight.WRITE, Set.of());
    run("add web", "push web ~/copy");
    addHeldBack();
    addHeldBack();
    run("push web@2 ~/copy");
    try (LibraryServices source = open();
        LocalServices copy = LocalServices.of(Libraries.open(home.resolve("copy")));
        LocalServices adder =
            copy.forUser(new Principal(Principal.ofProcess().name(), Set.of(), true, token))) {
      var push = new PushVersion(source.transfer(), adder.transfer(), Progress.none());
      push.run(new ImageReference("web", 3), null);
      source.setDefault("web", 2);
      push.run(new ImageReference("web", 2), null);
      assertThat(states("--store ~/copy ")).isEqualTo("released* candidate candidate");
      source.setDefault("web", 3);
      push.run(new ImageReference("web", 3), null);
      assertThat(states("--store ~/copy ")).isEqualTo("released candidate released*");
    }
  }

  @Test
  void anOlderReleaseReplacesAWithdrawnVersionThatArrivedFirst() {
    run("add web", "add web", "default web@1", "push web@2 ~/copy", "push web ~/copy");
    assertThat(states("--store ~/copy ")).isEqualTo("released* withdrawn");
    assertThat(Run.good(home, "default", "web", "newest").err()).contains("had been withdrawn");
  }

  @ParameterizedTest
  @Tag("daemon")
  @EnumSource(names = {"CLUSTER", "ENCRYPTED_OWNER"})
  void otherKindsOfStoreFallBackToo(Deployment.Setting setting) throws Exception {
    try (Deployment store = new Deployment(home)) {
      store.start(setting);
      for (String command :
          List.of(
              "checkin ~/disk web",
              "checkin ~/disk web --keep-default",
              "default web@2",
              "checkin ~/disk web",
              "remove web@2")) {
        Run run = store.run(command);
        assertThat(run.status()).as(run.err()).isZero();
      }
      assertThat(store.run("versions web").text())
          .containsPattern("1\\* .*released.*\n +3 .*candidate");

      for (String command :
          List.of(
              "remove web --all",
              "undelete web@3",
              "undelete web@2",
              "undelete web@1",
              "checkin ~/disk web")) {
        Run run = store.run(command);
        assertThat(run.status()).as(run.err()).isZero();
      }
      assertThat(store.run("versions web").text())
          .containsPattern("2\\* .*released.*\n +3 .*candidate.*\n +4 .*candidate");
    }
  }

  @Test
  void aPullFollowsTheSourcesDefaultUnlessTheDestinationHasDecidedForItself() throws IOException {
    String copy = "--store ~/copy ";
    String pull = copy + "pull web ~/.intarsia";
    run("add web", pull, "add web", pull, "default web@1", pull);
    assertThat(states(copy)).isEqualTo("released* withdrawn");

    run("default web@2", pull, "remove web@2", pull);
    assertThat(states(copy)).as("after a removal").isEqualTo("released* withdrawn");

    addHeldBack();
    run("add web", pull, "default web@3", pull);
    assertThat(states(copy)).as("no rollback").isEqualTo("released withdrawn released* released");

    run(copy + "default web@3", "default web@1");
    assertThat(Run.good(home, words(pull)).err()).contains("because it is pinned");
    run(copy + "default web newest", copy + "add web");
    assertThat(Run.good(home, words(pull)).err()).contains("versions that the source lacks");
    assertThat(states(copy)).endsWith("released released released*");
  }

  @Test
  void aRemovedVersionIdentifiesItsImageUntilTheNameIsUsedAfresh() {
    String copy = "--store ~/copy ";
    run("add web", "push web ~/copy", copy + "add web", copy + "remove web@1");
    run("add web", "push web ~/copy", copy + "remove web --all", copy + "add web", "add web");
    assertThat(Run.at(home, words("push web ~/copy")).err()).contains("a different image");
  }

  @Test
  void aPushWithReplaceReleasesAVersionThatIsOlderThanTheDefault() {
    String copy = "--store ~/copy ";
    run("add web", "push web ~/copy", "add web", copy + "add web", "push web ~/copy --replace");
    assertThat(states(copy)).isEqualTo("released released* released");
  }

  @Test
  void aPinAtTheDestinationOutranksTheSendersRelease() throws IOException {
    run("add web", "push web ~/copy", "--store ~/copy default web@1");
    addHeldBack();
    run("push web@2 ~/copy", "default web@2", "push web@2 ~/copy");
    assertThat(states("--store ~/copy ")).isEqualTo("released* candidate");
  }

  @Test
  void findsWhatAnOlderReleaseHeldBackInTheLog() throws IOException {
    run("add web");
    try (Store store = Store.open(home.resolve(".intarsia"), Access.WRITE)) {
      store.commit(
          null,
          log -> {
            var first =
                (CatalogChange.VersionAdded) VersionRecordCodec.decode(log.read(1)).change();
            for (CatalogChange change :
                List.of(
                    CatalogChange.DefaultSet.of(1, 1L),
                    next(first, 2),
                    next(first, 3),
                    next(first, 4),
                    CatalogChange.DefaultSet.of(1, 4L),
                    CatalogChange.DefaultSet.of(1, 3L),
                    next(first, 5))) {
              log.append(VersionRecordCodec.encode(VersionRecord.of(change)));
            }
            return true;
          });
    }
    assertThat(states("")).endsWith("released* withdrawn candidate");
    run("access web --grant anna.test:read");
    assertThat(readable()).contains(3, 4).doesNotContain(5);
    run("remove web@3");
    assertThat(states("")).isEqualTo("released* candidate withdrawn candidate");
    assertThat(readable()).containsExactly(1, 4);
    assertThat(recordedStates()).isEqualTo("released candidate released released candidate");
  }

  @Test
  void theRecordThatAddsAVersionHasItsState() throws IOException {
    run("add web", "add web --keep-default", "add web");
    assertThat(recordedStates()).isEqualTo("released candidate candidate");
  }

  /** The first state that the records give to each version. */
  private String recordedStates() throws IOException {
    Map<Long, String> states = new TreeMap<>();
    try (Store store = Store.open(home.resolve(".intarsia"), Access.READ)) {
      for (long number = 1; store.records().exists(number); number++) {
        CatalogChange change = VersionRecordCodec.decode(store.records().read(number)).change();
        if (change instanceof CatalogChange.VersionAdded added && added.hasStatus()) {
          states.put(added.id().number(), added.status().state().word());
        } else if (change instanceof CatalogChange.StatusChanged changed && isMigration(changed)) {
          changed
              .statuses()
              .forEach(each -> states.put(each.id().number(), each.status().state().word()));
        }
      }
    }
    return String.join(" ", states.values());
  }

  private static boolean isMigration(CatalogChange.StatusChanged changed) {
    return Objects.requireNonNull(changed.statuses().getFirst().status().decision()).by() == null;
  }

  @Test
  void attemptsBelongToTheImageAndItsWriters() throws IOException {
    run("add web", "add web", "access web --grant anna.test:read");
    var attempt =
        new PatchAttempt(
            new PatchInputs("0123456789abcdef", "aa", "bb", "cc"),
            1,
            null,
            PatchAttempt.Result.INCOMPLETE,
            "why",
            List.of(new Omission(Omission.Cause.FROZEN, "bash")),
            null);
    try (LibraryServices library = open()) {
      library.releases().recordAttempt("web", attempt);
      library.releases().recordAttempt("web", attempt);
    }
    run("remove web@1", "rename web shop", "rebuild catalog", "gc", "verify");
    try (LibraryServices library = open();
        LocalServices reader =
            LocalServices.of(library).forUser(new Principal("anna.test", Set.of(), false))) {
      List<PatchAttempt> found = library.releases().attempts("shop", 10);
      assertThat(found)
          .containsExactly(attempt.signed(Objects.requireNonNull(found.getFirst().by())));
      assertThat(reader.releases().attempts("shop", 10)).isEmpty();
      assertThatThrownBy(() -> reader.releases().recordAttempt("shop", attempt))
          .isInstanceOf(NotAllowedException.class);
    }
  }

  private List<Integer> readable() throws IOException {
    try (Library library = Libraries.open(home.resolve(".intarsia"));
        Library reader =
            LocalServices.of(library).forUser(new Principal("anna.test", Set.of(), false))) {
      return reader.versions("web").stream().map(VersionSummary::version).toList();
    }
  }

  private static CatalogChange next(CatalogChange.VersionAdded first, int number) {
    return new CatalogChange.VersionAdded(
        new VersionId(1, number),
        "web",
        first.owner(),
        first.manifest(),
        first.created().plusMillis(number),
        null,
        null,
        first.sizes(),
        "raw",
        List.of(),
        List.of());
  }
}
