package io.intarsia.packages.advisory;

import static io.intarsia.packages.advisory.TestFeed.entry;
import static io.intarsia.packages.advisory.TestFeed.system;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What counts as a feed, and when it is too old to rely on. */
class FeedCoverageTest {
  private final TestFeed feed;

  FeedCoverageTest(@TempDir Path directory) {
    feed = new TestFeed(directory);
  }

  private static InstalledSoftware release(String id, String release) {
    return system(id, release, InstalledPackage.of("dpkg", "a", "1"));
  }

  private void publish(int count, String ecosystem, String day) {
    for (int i = 0; i < count; i++) {
      feed.add(
          ecosystem + day + i,
          "'modified':'2025-02-01T00:00:00Z','published':'" + day + "T00:00:00Z'",
          entry(ecosystem, "other", "1"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void strayEntriesMatchButDoNotCover(boolean isZipped) throws IOException {
    publish(1, "Alpine:v3.19", "2025-01-01");
    feed.add("CVE-1", "", entry("Alpine:v3.19", "a", "2"), entry("Debian:12", "a", "2"));
    if (isZipped) {
      feed.zip("alpine.zip");
    }
    Findings.Result result = feed.scan(release("debian", "12"));
    assertThat(result.vulnerable()).hasSize(1);
    assertThat(result.gaps()).hasSize(1);
    publish(1, "Debian:12", "2025-01-01");
    assertThat(feed.scan(release("debian", "12")).gaps()).isEmpty();
  }

  @Test
  void judgesEachArchiveByItself() throws IOException {
    publish(200, "Chainguard", "2025-01-01");
    publish(1, "PyPI", "2025-01-01");
    feed.zip("chainguard.zip");
    feed.add("CGA-1", "", entry("Chainguard", "a", "2"), entry("Wolfi", "a", "2"));
    feed.zip("wolfi.zip");
    assertThat(feed.read().feeds()).map(Feed::name).containsExactly("Chainguard", "Wolfi");
  }

  @ParameterizedTest
  @CsvSource({"ubuntu, 24.04, Ubuntu", "debian, 99, ''", "fedora, 41, ''", "photon, 5.0, ''"})
  void aFeedIsMissingOnlyIfItCouldBeDownloaded(String id, String number, String missing)
      throws IOException {
    publish(1, "Debian:12", "2025-01-01");
    var software = release(id, number);
    assertThat(String.join(" ", feed.read(software).missingFeeds(software))).isEqualTo(missing);
  }

  @Test
  void neitherStrayEntriesNorFutureDatesRefreshAFeed() throws IOException {
    publish(2, "Debian:12", "2025-01-01");
    feed.add("TYPO", "'modified':'2925-01-01T00:00:00Z'", entry("Debian:12", "a", "2"));
    feed.zip("debian.zip");
    publish(1, "Alpine:v3.19", "2025-01-01");
    publish(1, "npm", "2025-01-01");
    feed.add(
        "CVE-1",
        "'modified':'2025-03-04T00:00:00Z'",
        entry("Alpine:v3.19", "a", "2"),
        entry("Debian:12", "a", "2"));
    Findings findings = feed.read(release("debian", "12"));
    assertThat(findings.feeds()).contains(new Feed("Debian", 3, LocalDate.of(2025, 2, 1)));
    assertThat(findings.staleFeeds(release("debian", "12"), LocalDate.of(2025, 3, 3))).isEmpty();
    assertThat(findings.staleFeeds(release("debian", "12"), LocalDate.of(2025, 3, 4)).values())
        .singleElement()
        .asString()
        .contains("Debian", "2025-02-01");
  }

  @ParameterizedTest
  @CsvSource({
    "18.04, need Ubuntu Pro",
    "23.04, no advisories",
    "23.10, few advisories",
    "24.04,",
    "25.04,"
  })
  void warnsOfReleasesThatTheFeedHasLeftBehind(String release, @Nullable String warning)
      throws IOException {
    for (String each : List.of("18.04:LTS", "23.04", "23.10", "24.04:LTS")) {
      publish(1, "Ubuntu:" + each, "2024-05-01");
    }
    publish(20, "Ubuntu:24.04:LTS", "2025-01-01");
    publish(10, "Ubuntu:Pro:18.04:LTS", "2025-01-01");
    publish(1, "Ubuntu:23.10", "2025-01-01");
    publish(1, "Ubuntu:25.04", "2025-01-01");
    assertThat(feed.scan(release("ubuntu", release)).ended())
        .hasSize(warning == null ? 0 : 1)
        .allSatisfy(each -> assertThat(each).contains(release, warning));
  }

  @ParameterizedTest
  @CsvSource({"Go, example.com/other, 0", "Go, example.com/tool, 1", "npm, other, 1"})
  void aGoModuleWithoutAdvisoriesNeedsNoVersion(String ecosystem, String name, int unchecked)
      throws IOException {
    feed.add("A-1", "", entry(ecosystem, name, "1.0.0"));
    InstalledPackage tool = InstalledPackage.of("go", "example.com/tool", "");
    assertThat(feed.scan(system("debian", "12", tool)).unchecked()).hasSize(unchecked);
  }

  @Test
  void aWildcardMatchesButDoesNotCover() throws IOException {
    feed.add("EOL", "", entry("Debian:9", "*", ""));
    Findings.Result result = feed.scan(release("debian", "9"));
    assertThat(result.vulnerable()).hasSize(1);
    assertThat(result.gaps()).hasSize(1);
    assertThat(feed.scan(release("debian", "12")).vulnerable()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, false, 1", "1, true, 0", "100, true, 1"})
  void warnsOfAFewRecordsBesideDownloadedFeeds(int others, boolean isZipped, int warnings)
      throws IOException {
    publish(others, "Maven", "2025-01-01");
    feed.zip("maven.zip");
    publish(1, "Debian:12", "2025-01-01");
    if (isZipped) {
      feed.zip("own.zip");
    }
    assertThat(feed.read(release("debian", "12")).warnings())
        .hasSize(warnings)
        .allMatch(each -> each.contains("Debian feed has only 1 record"));
  }
}
