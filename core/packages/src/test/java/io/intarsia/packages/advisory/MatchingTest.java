package io.intarsia.packages.advisory;

import static io.intarsia.packages.advisory.TestFeed.entry;
import static io.intarsia.packages.advisory.TestFeed.system;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each distribution's rules for paid updates, add-ons and subpackages. */
class MatchingTest {
  private final TestFeed feed;

  MatchingTest(@TempDir Path directory) {
    feed = new TestFeed(directory);
  }

  private static InstalledPackage rpm(String name, String version) {
    return InstalledPackage.of("rpm", name, version);
  }

  private static InstalledPackage deb(String name, String version) {
    return InstalledPackage.of("dpkg", name, version);
  }

  private List<String> find(String id, String release, InstalledPackage... packages)
      throws IOException {
    return feed.advisories(id, release, packages).stream().map(MatchingTest::describe).toList();
  }

  private static String describe(Advisory each) {
    Subscription needed = each.subscription();
    return each.id()
        + " "
        + Objects.requireNonNullElse(each.fixed(), "unfixed")
        + (needed == null ? "" : ", " + needed.fixed() + " with " + needed.name());
  }

  @Test
  void countsProFixesOnlyForSubscribers() throws IOException {
    feed.add(
        "CVE-1",
        "",
        entry("Ubuntu:20.04:LTS", "sudo", ""),
        entry("Ubuntu:Pro:20.04:LTS", "sudo", "1-1+esm1"));
    feed.add(
        "CVE-2",
        "",
        entry("Ubuntu:Pro:20.04:LTS", "vim", "1-2+esm1"),
        entry("Ubuntu:20.04:LTS", "vim", "1-2"));
    assertThat(find("ubuntu", "20.04", deb("sudo", "1-1"), deb("vim", "1-1")))
        .containsExactly("CVE-1 unfixed, 1-1+esm1 with Ubuntu Pro", "CVE-2 1-2");
    assertThat(find("ubuntu", "20.04", deb("sudo", "1-1"), deb("zip", "3-1~esm2")))
        .containsExactly("CVE-1 1-1+esm1");
    assertThat(find("ubuntu", "20.04", deb("sudo", "1-1+esm2"), deb("vim", "1-2"))).isEmpty();
  }

  @Test
  void limitsAnUbuntuNoticeToTheCvesOfTheRelease() throws IOException {
    String fixed = entry("Ubuntu:25.10", "vim", "1-2");
    feed.add(
        "USN-1-1",
        "'upstream':['UBUNTU-CVE-1','UBUNTU-CVE-2']",
        "{'database_specific':{'cves_map':{'ecosystem':'Ubuntu:25.10','cves':[{'id':'CVE-1','severity':[]}]}},"
            + fixed.substring(1));
    assertThat(feed.advisories("ubuntu", "25.10", deb("vim", "1-1")))
        .flatMap(Advisory::cves)
        .containsExactly("CVE-1");
    feed.add("UBUNTU-CVE-1", "", fixed);
    feed.add("UBUNTU-CVE-2", "", entry("Ubuntu:25.10", "vim", ""));
    assertThat(find("ubuntu", "25.10", deb("vim", "1-1")))
        .containsExactly("UBUNTU-CVE-1 1-2", "UBUNTU-CVE-2 unfixed");
  }

  @Test
  void ignoresLivepatchNotices() throws IOException {
    feed.add("UBUNTU-CVE-1", "", entry("Ubuntu:22.04:LTS", "linux", "5-2"));
    feed.add(
        "LSN-1-1", "'upstream':['UBUNTU-CVE-1']", entry("Ubuntu:Pro:22.04:LTS", "linux", "5-3"));
    assertThat(find("ubuntu", "22.04", deb("linux", "5-2"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "aws-fips, Pro:FIPS-updates:22.04:LTS, Pro:FIPS-preview:22.04:LTS",
    "realtime, Pro:Realtime:22.04:LTS, 22.04:LTS",
    "realtime, Pro:22.04:LTS:Realtime:Kernel, Pro:24.04:LTS:Realtime:Kernel",
    "bluefield, Nvidia-BlueField:22.04:LTS, 24.04:LTS"
  })
  void matchesTheKernelsOfUbuntuVariants(String flavour, String fixedIn, String openIn)
      throws IOException {
    feed.add(
        "CVE-1",
        "",
        entry("Ubuntu:" + openIn, "linux-" + flavour, ""),
        entry("Ubuntu:" + fixedIn, "linux-" + flavour, "5-2"),
        entry("Ubuntu:" + fixedIn, "openssl", ""));
    String kernel = "linux-signed-" + flavour;
    assertThat(find("ubuntu", "22.04", deb(kernel, "5-1"))).containsExactly("CVE-1 5-2");
    assertThat(find("ubuntu", "22.04", deb(kernel, "5-2"), deb("openssl", "3-1"))).isEmpty();
    assertThat(find("ubuntu", "20.04", deb(kernel, "5-1"))).isEmpty();
  }

  @Test
  void followsTheInstalledBranchOfRhel() throws IOException {
    String main = "Red Hat:enterprise_linux:9::baseos";
    String eus = "Red Hat:rhel_eus:9.0::baseos";
    feed.add("MAIN-1", "'related':['CVE-1']", entry(main, "ssh", "0:8-38.el9_4"));
    feed.add("EUS-1", "'related':['CVE-1']", entry(eus, "ssh", "0:8-12.el9_0"));
    assertThat(find("rhel", "9.0", rpm("ssh", "8-8.el9"))).containsExactly("MAIN-1 0:8-38.el9_4");
    assertThat(find("rhel", "9.0", rpm("ssh", "8-30.el9_2")))
        .containsExactly("MAIN-1 0:8-38.el9_4");
    assertThat(find("rhel", "9.0", rpm("ssh", "8-13.el9_0"))).isEmpty();

    feed.add("MAIN-2", "'related':['CVE-1','CVE-2']", entry(main, "ssh", "0:8-40.el9"));
    feed.add("EUS-3", "'related':['CVE-3']", entry(eus, "ssh", "0:8-14.el9_0"));
    feed.add("MAIN-4", "'related':['CVE-4']", entry(main, "xz", "0:5-8.el9_0"));
    assertThat(find("rhel", "9.0", rpm("ssh", "8-12.el9_0"), rpm("xz", "5-7.el9")))
        .containsExactly(
            "EUS-3 0:8-14.el9_0",
            "MAIN-2 unfixed, 0:8-40.el9 with a later minor release",
            "MAIN-4 0:5-8.el9_0");
    assertThat(feed.advisories("rhel", "9.0", rpm("ssh", "8-14.el9_0")))
        .flatMap(Advisory::cves)
        .containsExactly("CVE-2");
  }

  @Test
  void recognizesAnExtendedFixThatNamesOnlyTheSource() throws IOException {
    feed.add(
        "MAIN",
        "'related':['CVE-1']",
        entry("Red Hat:enterprise_linux:9::baseos", "kernel-headers", "5-162.el9_1"));
    feed.add(
        "EUS",
        "'related':['CVE-1']",
        entry("Red Hat:rhel_eus:9.0::baseos", "kernel", "5-70.el9_0"));
    InstalledPackage headers =
        new InstalledPackage(
            "rpm",
            "kernel-headers",
            "5-70.el9_0",
            "noarch",
            "kernel",
            null,
            null,
            null,
            "/x",
            null,
            null,
            null);
    assertThat(find("rhel", "9.0", headers)).isEmpty();
  }

  @Test
  void doesNotTakeASharedUpdateForExtendedSupport() throws IOException {
    String main = "Red Hat:enterprise_linux:9::baseos";
    feed.add(
        "BOTH",
        "",
        entry("Red Hat:rhel_eus:9.0::baseos", "xz", "5-8.el9_0"),
        entry(main, "xz", "5-8.el9_0"));
    feed.add("MAIN", "", entry(main, "xz", "5-9.el9_4"));
    assertThat(find("rhel", "9.0", rpm("xz", "5-8.el9_0"))).containsExactly("MAIN 5-9.el9_4");
  }

  @Test
  void countsLtssFixesOnlyForSubscribers() throws IOException {
    for (String fix : List.of("5-2", "5-3")) {
      feed.add(
          "SU-" + fix,
          "",
          entry("SUSE:Linux Enterprise Live Patching 15 SP3", "kernel", fix),
          entry("SUSE:Linux Enterprise Server 15 SP3-LTSS", "kernel", fix));
    }
    assertThat(find("sles", "15.3", rpm("kernel", "5-1")))
        .containsExactly(
            "SU-5-2 unfixed, 5-2 with extended support",
            "SU-5-3 unfixed, 5-3 with extended support");
    assertThat(find("sles", "15.3", rpm("kernel", "5-2"))).containsExactly("SU-5-3 5-3");
  }

  @ParameterizedTest
  @CsvSource({
    "rhel, Red Hat:enterprise_linux:9::fastdatapath, 2-2.el9fdp, 2-1.el9_5, 0",
    "rhel, Red Hat:enterprise_linux:9::fastdatapath, 2-2.el9, 2-1.el9_5, 0",
    "rhel, Red Hat:enterprise_linux:9::fastdatapath, 2-2.el9fdp, 2-1.el9fdp, 1",
    "rhel, Red Hat:enterprise_linux:9::highavailability, 2-2.el9, 2-1.el9, 1",
    "rocky, Rocky Linux:9, 2-2.el9_5.cloud.1, 2-2.el9_5, 0",
  })
  void appliesAddOnsOnlyToTheirOwnBuilds(
      String id, String ecosystem, String fix, String installed, int findings) throws IOException {
    feed.add("A", "", entry(ecosystem, "tuned", fix));
    assertThat(find(id, "9.5", rpm("tuned", installed))).hasSize(findings);
  }

  @ParameterizedTest
  @CsvSource({
    "perl-utils, 5-481,",
    "perl-utils, 5-480, 5-481",
    "perl-doc, 5-481,",
    "perl-doc, 9:5-480, 4:5-481"
  })
  void allowsSubpackagesTheirOwnEpoch(String name, String version, @Nullable String fix)
      throws IOException {
    feed.add(
        "A",
        "",
        entry("AlmaLinux:9", "perl", "4:5-481"),
        entry("AlmaLinux:9", "perl-utils", "5-481"));
    InstalledPackage each =
        new InstalledPackage(
            "rpm", name, version, "noarch", "perl", null, null, null, "/x", null, null, null);
    assertThat(find("almalinux", "9.4", each))
        .isEqualTo(fix == null ? List.of() : List.of("A " + fix));
  }

  @Test
  void dropsANoticeUnlessItAddsAFix() throws IOException {
    feed.add("CVE-1", "", entry("Debian:12", "a", "2"));
    feed.add("CVE-2", "", entry("Debian:12", "a", ""));
    feed.add("DSA-1", "'related':['CVE-1']", entry("Debian:12", "a", "2"));
    feed.add("DSA-2", "'related':['CVE-1','CVE-2']", entry("Debian:12", "a", "3"));
    assertThat(find("debian", "12", deb("a", "1")))
        .containsExactly("CVE-1 2", "CVE-2 unfixed", "DSA-2 3");
  }

  @Test
  void sharesResultsBetweenImages() throws IOException {
    feed.add("CVE-1", "", entry("Debian:12", "a", "2"));
    InstalledSoftware one = system("debian", "12", deb("a", "1"));
    InstalledSoftware other = system("debian", "12", deb("a", "1"), deb("b", "1"));
    Findings findings = feed.read(one, other);
    assertThat(findings.of(one).vulnerable().get(deb("a", "1")))
        .hasSize(1)
        .isSameAs(findings.of(other).vulnerable().get(deb("a", "1")));
  }

  @ParameterizedTest
  @CsvSource({
    "npm, node, B, low, critical, CRITICAL",
    "npm, node, A, low, critical, CRITICAL",
    "npm, node, B, low, AV:N/AC:L/Au:N/C:C/I:C/A:C, HIGH",
    "Debian:12, dpkg, B, low, high, HIGH",
    "Debian:12, dpkg, B, low, AV:N/AC:L/Au:N/C:C/I:C/A:C, LOW",
    "Debian:12, dpkg, B, AV:N/AC:L/Au:N/C:C/I:C/A:C, low, LOW"
  })
  void mergesTheRatingsOfDuplicates(
      String ecosystem, String manager, String id, String first, String second, Severity expected)
      throws IOException {
    feed.add("A", rated(first, "'CVE-1'"), entry(ecosystem, "a", "2"));
    feed.zip("first.zip");
    feed.add(id, rated(second, "'CVE-1'"), entry(ecosystem, "a", ""));
    assertThat(feed.advisories("debian", "12", InstalledPackage.of(manager, "a", "1")))
        .map(each -> each.severity() + " " + each.fixed())
        .containsExactly(expected + " 2");
  }

  @Test
  void keepsANoticeThatIsMoreSevereThanItsCves() throws IOException {
    String entry = entry("Debian:12", "a", "2");
    feed.add("CVE-1", rated("low", ""), entry);
    feed.add("CVE-2", rated("medium", ""), entry);
    feed.add("DSA-1", rated("medium", "'CVE-1','CVE-2'"), entry);
    feed.add("DSA-2", rated("high", "'CVE-1','CVE-2'"), entry);
    assertThat(find("debian", "12", deb("a", "1")))
        .containsExactly("CVE-1 2", "CVE-2 2", "DSA-2 2");
  }

  private static String rated(String score, String aliases) {
    return "'severity':[{'score':'%s'}],'aliases':[%s]".formatted(score, aliases);
  }
}
