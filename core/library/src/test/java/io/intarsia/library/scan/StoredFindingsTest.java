package io.intarsia.library.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.AtMost;
import io.intarsia.library.rights.Principal;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredFindingsTest {
  @TempDir Path home = Path.of("");
  private Library library;

  @BeforeEach
  void create() throws IOException {
    library = Libraries.create(home.resolve("store"), 1 << 16);
    checkIn();
  }

  @AfterEach
  void close() throws IOException {
    library.close();
  }

  private void checkIn() throws IOException {
    library.checkIn(
        CheckInRequest.of(Files.write(home.resolve("disk"), new byte[4096]), "web"),
        Progress.none());
  }

  private static void scan(
      Library as, String command, int version, boolean isComplete, String... found)
      throws IOException {
    as.reportScan(
        command,
        List.of(ScanOutcome.of(new ImageReference("web", version), isComplete, List.of(found))));
  }

  private List<ScanFindings> list() throws IOException {
    return LocalServices.of(library).findings().list();
  }

  @Test
  void keepsFindingsUntilTheDefaultVersionScansClean() throws IOException {
    scan(library, "", 1, true, "a", "b");
    scan(library, "", 1, false);
    checkIn();
    scan(library, "", 1, true);
    scan(library, "clamscan", 2, true);
    assertThat(list())
        .singleElement()
        .satisfies(found -> {
          assertThat(found.examples()).containsExactly("a", "b");
          assertThat(found.isDefault()).isFalse();
        });
    scan(library, "", 2, true);
    assertThat(list()).isEmpty();
  }

  @Test
  void findingsFollowARollbackAndItsUndoing() throws IOException {
    scan(library, "clamscan", 1, true, "virus");
    checkIn();
    scan(library, "clamscan", 2, true);
    scan(library, "", 2, true, "a");
    library.setDefault("web", 1);
    assertThat(list()).flatMap(ScanFindings::examples).containsExactly("virus");
    scan(library, "", 1, true);
    library.setDefault("web", 2);
    assertThat(list()).flatMap(ScanFindings::examples).containsExactly("a");
  }

  @Test
  void theCountsOfAVersionStandInForFindingsThatWereNotKept() throws IOException {
    checkIn();
    scan(library, "", 2, true);
    LocalServices services = LocalServices.of(library);
    var counts = new VersionStatus.Scan(true, 7, new VersionStatus.Fixable(1, 0, 0, 0, 0), null);
    services.releases().record(new ImageReference("web", 1), VersionStatus.of(counts));
    library.setDefault("web", 1);
    assertThat(list()).singleElement().matches(found -> found.count() == 7 && !found.isAccepted());
    scan(library, "", 1, false);
    var outage = new VersionStatus.Scan(false, 0, new VersionStatus.Fixable(0, 0, 0, 0, 0), null);
    services.releases().record(new ImageReference("web", 1), VersionStatus.of(outage));
    services.findings().accept("web", list().getFirst().key(), true);
    assertThat(list()).singleElement().matches(found -> found.count() == 7 && found.isAccepted());
  }

  @Test
  void anIncompleteScanOfANewVersionClearsNoAlert() throws IOException {
    scan(library, "", 1, true, "a", "b");
    List<String> found = list().getFirst().examples();
    checkIn();
    scan(library, "", 2, false);
    scan(library, "", 2, false, "a");
    assertThat(list())
        .singleElement()
        .matches(each -> each.version() == 1 && each.examples().equals(found));
    library.remove(new ImageReference("web", 1), false);
    scan(library, "", 2, false, "a");
    assertThat(list()).map(ScanFindings::version).containsExactly(2);
    checkIn();
    scan(library, "", 3, false, "c");
    assertThat(list()).map(ScanFindings::version).containsExactly(3);
  }

  @Test
  void findingsFollowRenamesAndAreRemovedWithTheirVersion() throws IOException {
    scan(library, "/opt/bin/scanner --key secret", 1, true, "a");
    checkIn();
    library.rename("web", "shop");
    assertThat(list())
        .map(found -> found.image() + " " + found.scanner())
        .containsExactly("shop scanner");
    library.remove(new ImageReference("shop", 1), false);
    assertThat(list()).isEmpty();
  }

  @Test
  void onlyANewFindingRevokesAcceptance() throws IOException {
    scan(library, "", 1, true, "a", "b");
    String key = list().getFirst().key();
    LocalServices.of(library).findings().accept("web", key, true);
    checkIn();
    scan(library, "", 2, true, "b");
    assertThat(list())
        .singleElement()
        .matches(found -> found.isAccepted() && found.key().equals(key));
    scan(library, "", 2, true, "c");
    LocalServices.of(library).findings().accept("web", key, true);
    assertThat(list())
        .singleElement()
        .matches(found -> !found.isAccepted() && !found.key().equals(key));
  }

  @ParameterizedTest
  @ValueSource(ints = {2_000, 39_999, 40_000, 100_000})
  void noticesANewFindingAmongAnyNumber(int count) throws IOException {
    List<Integer> marks = new ArrayList<>(IntStream.range(0, count).boxed().toList());
    report(1, marks, List.of());
    LocalServices.of(library).findings().accept("web", list().getFirst().key(), true);
    report(1, marks.reversed(), List.of());
    assertThat(list().getFirst().isAccepted()).isTrue();
    marks.add(Integer.MAX_VALUE);
    report(1, marks, List.of());
    assertThat(list().getFirst().isAccepted()).isFalse();
  }

  @Test
  void aFilteredScanAddsWhatItReportsAndKeepsWhatItSuppresses() throws IOException {
    report(1, List.of(), List.of(1, 2, 3));
    assertThat(list()).isEmpty();
    report(1, List.of(1, 2, 3), List.of());
    LocalServices.of(library).findings().accept("web", list().getFirst().key(), true);
    report(1, List.of(), List.of(1, 2, 3, 4));
    assertThat(list()).singleElement().matches(found -> found.count() == 3 && found.isAccepted());
    checkIn();
    report(2, List.of(), List.of(2, 3, 4));
    assertThat(list()).singleElement().matches(found -> found.count() == 2 && found.isAccepted());
    report(2, List.of(5), List.of(2, 3, 4));
    assertThat(list()).singleElement().matches(found -> found.count() == 3 && !found.isAccepted());
  }

  private void report(int version, List<Integer> marks, List<Integer> suppressed)
      throws IOException {
    ImageReference web = new ImageReference("web", version);
    library.reportScan(
        "", List.of(new ScanOutcome(web, true, marks.size(), List.of(), marks, suppressed)));
  }

  @Test
  void aTokenThatMayOnlyAddEndsOnlyTheFindingsOfItsOwnVersions() throws IOException {
    scan(library, "", 1, true, "a");
    var token = new AtMost(AccessRight.WRITE, Set.of());
    try (Library adder =
        Libraries.forUser(
            library, new Principal(Principal.ofProcess().name(), Set.of(), true, token))) {
      scan(adder, "", 1, true);
      assertThat(list()).hasSize(1);
      adder.checkIn(
          GivenImage.ofStream(new ByteArrayInputStream(new byte[4096])),
          CheckInRequest.builder("web").build(),
          Progress.none());
      scan(adder, "", 2, true);
      assertThat(list()).isEmpty();
    }
  }

  @Test
  void readersCannotChangeFindingsAndOthersCannotSeeThem() throws IOException {
    scan(library, "", 1, true, "a");
    library.changeAccess("web", List.of(new AccessGrant("reader.test", AccessRight.READ)));
    try (Library reader =
            Libraries.forUser(library, new Principal("reader.test", Set.of(), false));
        Library outsider =
            Libraries.forUser(library, new Principal("stranger.test", Set.of(), false))) {
      scan(reader, "", 1, true);
      String key = LocalServices.of(reader).findings().list().getFirst().key();
      assertThatThrownBy(() -> LocalServices.of(reader).findings().accept("web", key, true))
          .isInstanceOf(NotAllowedException.class);
      assertThat(LocalServices.of(outsider).findings().list()).isEmpty();
    }
  }
}
