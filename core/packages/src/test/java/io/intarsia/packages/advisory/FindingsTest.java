package io.intarsia.packages.advisory;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.OperatingSystem;
import io.intarsia.packages.PackageOrigin;
import io.intarsia.packages.PackageOrigin.Publisher;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Matches installed packages against advisories in their publishers' file formats. */
class FindingsTest {
  private static final OperatingSystem DEBIAN =
      system("debian", "Debian GNU/Linux 12 (bookworm)", "12");

  @TempDir Path directory;

  private static OperatingSystem system(String id, String name, String release) {
    return new OperatingSystem(id, name, release, null, List.of(), null, null);
  }

  private static String osv(String id, String ecosystem, String name, String events) {
    return """
    {"schema_version": "1.7.3", "id": "%s", "upstream": ["%s"], "affected": [{
      "package": {"ecosystem": "%s", "name": "%s"}, "versions": ["3.3.3"],
      "ranges": [{"type": "GIT", "events": [{"introduced": "0"}]},
        {"type": "ECOSYSTEM", "events": [%s]}]}]}
    """
        .formatted(id, id.substring(id.indexOf("CVE")), ecosystem, name, events);
  }

  /** Returns a package's advisories, each with the version that fixes it. */
  private List<String> find(OperatingSystem system, InstalledPackage each) throws IOException {
    List<Advisory> found = compare(system, each).vulnerable().getOrDefault(each, List.of());
    return found.stream()
        .map(one -> one.id() + " " + Objects.requireNonNullElse(one.fixed(), "-"))
        .toList();
  }

  private Findings.Result compare(@Nullable OperatingSystem system, InstalledPackage... packages)
      throws IOException {
    InstalledSoftware software =
        new InstalledSoftware(system, List.of(packages), List.of(), List.of(), List.of());
    Findings findings = new Findings();
    findings.ask(software);
    assertThat(AdvisoryFiles.read(directory, findings).unread()).isEmpty();
    return findings.of(software);
  }

  private void write(String name, String ecosystem, String events) throws IOException {
    Files.writeString(
        directory.resolve(ecosystem.hashCode() + name + ".json"),
        osv("X-CVE-1", ecosystem, name, events));
  }

  @ParameterizedTest
  @CsvSource({
    "0.9, ''",
    "1.0, 1.5",
    "1.5, ''",
    "2.0~rc1, ''",
    "2.0, 2.5",
    "2.4+dfsg, 2.5",
    "2.5, ''",
    "3.3.3, -",
    "4.0, -",
    "4.1, -",
    "4.1.1, ''",
  })
  void matchesVersionRangesAndListedVersions(String version, String fixed) throws IOException {
    Files.writeString(
        directory.resolve("one.json"),
        osv(
            "DEBIAN-CVE-1",
            "Debian:12",
            "thing",
            """
            {"introduced": "2.0"}, {"fixed": "2.5"}, {"introduced": "1.0"}, {"fixed": "1.5"},
            {"introduced": "4.0"}, {"last_affected": "4.1"}
            """));
    assertThat(find(DEBIAN, InstalledPackage.of("dpkg", "thing", version)))
        .isEqualTo(fixed.isEmpty() ? List.of() : List.of("DEBIAN-CVE-1 " + fixed));
  }

  @ParameterizedTest
  @CsvSource({
    "debian, 12, Debian:12, true",
    "debian, 12, Debian:11, false",
    "debian, 12, Debian:1, false",
    "ubuntu, 22.04, Ubuntu:22.04:LTS, true",
    "ubuntu, 22.04, Ubuntu:Pro:22.04:LTS, true",
    "ubuntu, 22.04, Ubuntu:Pro:FIPS-updates:22.04:LTS, false",
    "ubuntu, 22.04, Ubuntu:Pro:22.04:LTS:Realtime:Kernel, false",
    "ubuntu, 22.04, Ubuntu:22.04:LTS:for:NVIDIA:BlueField, false",
    "ubuntu, 24.10, Ubuntu:24.10, true",
    "rhel, 7.3, Red Hat:jboss_enterprise_application_platform:7.3::el7, false",
    "rhel, 7.9, Red Hat:rhel_els:7, true",
    "sles, 15.5, SUSE:Linux Enterprise Module for Python 3 15 SP5, true",
    "alpine, 3.18.4, Alpine:v3.18, true",
    "alpine, 3.18.4, Alpine:v3.1, false",
    "rhel, 9.3, Red Hat:enterprise_linux:9::baseos, true",
    "rhel, 10.0, Red Hat:enterprise_linux:10.1, true",
    "rhel, 9.3, Red Hat:rhel_eus:9.4::baseos, false",
    "sles, 15.5, SUSE:Linux Enterprise Server 15 SP5, true",
    "sles, 15.5, SUSE:Linux Enterprise Server 15, false",
    "sles_sap, 15.5, SUSE:Linux Enterprise Server for SAP Applications 15 SP5, true",
    "opensuse-tumbleweed, 20260101, openSUSE:Tumbleweed, true",
    "opensuse-leap, 15.6, openSUSE:Tumbleweed, false",
    "openEuler, 22.03 (LTS-SP4), openEuler:22.03-LTS-SP4, true",
    "openEuler, 22.03 (LTS-SP4), openEuler:22.03-LTS, false",
    "wolfi, 20230201, Wolfi, true",
  })
  void matchesOnlyAdvisoriesForInstalledRelease(
      String id, String release, String ecosystem, boolean isAffected) throws IOException {
    write("thing", ecosystem, "{\"introduced\": \"0\"}");
    String manager =
        id.matches("debian|ubuntu") ? "dpkg" : id.matches("alpine|wolfi") ? "apk" : "rpm";
    OperatingSystem system = system(id, id + " " + release, release);
    Findings.Result result = compare(system, InstalledPackage.of(manager, "thing", "1.0"));
    assertThat(result.vulnerable()).hasSize(isAffected ? 1 : 0);
    assertThat(result.gaps()).hasSize(isAffected ? 0 : 1);
  }

  @Test
  void readsCompressedFilesAndSubdirectories() throws IOException {
    String introduced = "{\"introduced\": \"0\"}, {\"fixed\": \"9\"}";
    Files.writeString(directory.resolve("README"), "not an advisory");
    try (OutputStream file = Files.newOutputStream(directory.resolve("one.json.gz"));
        OutputStream gzip = new GZIPOutputStream(file)) {
      gzip.write(
          osv("GHSA-CVE-1", "PyPI", "my-thing", introduced).getBytes(StandardCharsets.UTF_8));
    }
    Path folder = Files.createDirectory(directory.resolve("PyPI"));
    try (ZipOutputStream zip =
        new ZipOutputStream(Files.newOutputStream(folder.resolve("all.zip")))) {
      zip.putNextEntry(new ZipEntry("PYSEC-2.json"));
      zip.write(
          osv("PYSEC-CVE-2", "PyPI", "my-thing", introduced).getBytes(StandardCharsets.UTF_8));
      zip.putNextEntry(new ZipEntry("again.json"));
      zip.write(
          osv("GHSA-of-the-same-CVE-2", "PyPI", "my-thing", introduced)
              .getBytes(StandardCharsets.UTF_8));
    }
    assertThat(find(DEBIAN, InstalledPackage.of("python", "My_Thing", "1.0")))
        .containsExactly("GHSA-CVE-1 9", "GHSA-of-the-same-CVE-2 9");
  }

  /** A distribution's packages are matched only against its own advisories. */
  @Test
  void readsDebianSecurityTracker() throws IOException {
    Files.writeString(
        directory.resolve("json"),
        """
        {"other": {"CVE-0": {"releases": {"bookworm": {"status": "open"}}}},
         "openssl": {
          "CVE-1": {"releases": {
            "bookworm": {"status": "resolved", "fixed_version": "3.0.12-1", "urgency": "low"},
            "trixie": {"status": "open"}}},
          "CVE-2": {"releases": {"bookworm": {"status": "resolved", "fixed_version": "3.0.11-1"}}},
          "CVE-3": {"releases": {"bookworm": {"status": "resolved", "fixed_version": "0"}}},
          "CVE-4": {"releases": {"bookworm": {"status": "open", "urgency": "unimportant"}}},
          "CVE-5": {"releases": {"bookworm": {"status": "undetermined"}}},
          "CVE-6": {"releases": {"trixie": {"status": "open"}}}}}
        """);
    assertThat(
            find(
                DEBIAN,
                new InstalledPackage(
                    "dpkg",
                    "libssl3",
                    "1:9",
                    "amd64",
                    "openssl",
                    "3.0.11-1",
                    null,
                    null,
                    "/x",
                    null,
                    null,
                    null)))
        .containsExactly("CVE-1 3.0.12-1", "CVE-4 -");
  }

  /** Packages that no advisory source covers must not be reported as clean. */
  @Test
  void reportsCoverageGaps() throws IOException {
    write("thing", "Debian:12", "{\"introduced\": \"0\"}");
    InstalledPackage debian = InstalledPackage.of("dpkg", "other", "1.0");
    InstalledPackage python = InstalledPackage.of("python", "thing", "1.0");
    assertThat(compare(DEBIAN, debian).gaps()).isEmpty();
    assertThat(compare(DEBIAN, debian, python.withPath("/usr/lib/PKG-INFO")).gaps())
        .containsExactly("1 package from PyPI (not covered by the advisories)");
    assertThat(compare(DEBIAN, debian, InstalledPackage.of("cargo", "thing", "1.0")).gaps())
        .containsExactly("1 package from cargo (not supported by this version of Intarsia)");
    assertThat(compare(null).gaps()).containsExactly("no package database was found");
    for (String id : List.of("linuxmint", "kali", "raspbian", "pop")) {
      Findings.Result derived = compare(system(id, "Derived 12", "12"), debian, debian);
      assertThat(derived.gaps())
          .containsExactly("2 packages from Derived 12 (no feed exists)")
          .isEqualTo(derived.withoutFeed());
    }
    assertThat(compare(null, debian).withoutFeed()).isEmpty();
    assertThat(compare(system("ubuntu", "Ubuntu", "24.04"), debian).withoutFeed()).isEmpty();
  }

  @Test
  void alwaysReportsCoverageGapForWindowsAndOpkg() throws IOException {
    write("thing", "Debian:12", "{\"introduced\": \"0\"}");
    OperatingSystem windows = system("windows", "Windows 11 Pro", "10.0.26100");
    InstalledPackage program = InstalledPackage.of("windows", "7-Zip", "24.09");
    String gap = "1 package from Windows (not covered by the advisories)";
    assertThat(compare(windows).gaps()).isNotEmpty();
    assertThat(compare(windows, program).gaps()).containsExactly(gap);
    assertThat(compare(DEBIAN, InstalledPackage.of("dpkg", "other", "1.0"), program).gaps())
        .containsExactly(gap);
    assertThat(
            compare(
                    system("openwrt", "OpenWrt 24.10", "24.10"),
                    InstalledPackage.of("opkg", "thing", "1.0"))
                .gaps())
        .containsExactly("1 package from OpenWrt 24.10 (no feed exists)");
  }

  @Test
  void acceptsByteOrderMarksUtf16ArraysAndConcatenatedJson() throws IOException {
    String introduced = "{\"introduced\": \"0\"}";
    String one = osv("X-CVE-1", "PyPI", "thing", introduced);
    String two = osv("X-CVE-2", "PyPI", "thing", introduced);
    Files.writeString(directory.resolve("marked.json"), "\uFEFF" + one);
    Files.writeString(directory.resolve("wide.json"), "\uFEFF" + two, StandardCharsets.UTF_16LE);
    Files.writeString(
        directory.resolve("list.json"), "\r\n[" + one.replace("E-1", "E-3") + ", " + two + "]");
    Files.writeString(
        directory.resolve("lines"), one.replace("E-1", "E-4") + "\n" + one.replace("E-1", "E-5"));
    InstalledPackage thing = InstalledPackage.of("python", "thing", "1.0");
    assertThat(find(DEBIAN, thing))
        .containsExactly("X-CVE-1 -", "X-CVE-2 -", "X-CVE-3 -", "X-CVE-4 -", "X-CVE-5 -");
  }

  @Test
  void reportsFilesWithoutReadableAdvisories() throws IOException {
    String advisory = osv("X-CVE-1", "PyPI", "thing", "{\"introduced\": \"0\"}");
    Files.writeString(directory.resolve("good.json"), advisory);
    Files.writeString(directory.resolve("cut.json"), advisory.substring(0, 200));
    Files.writeString(directory.resolve("all.zip"), "<html>not found</html>");
    Files.writeString(directory.resolve("cut.zip"), "PK\3\4");
    Files.write(directory.resolve("cut.json.gz"), new byte[] {0x1f, (byte) 0x8b, 8, 0, 0});
    Files.writeString(directory.resolve("empty.json"), "");
    Files.writeString(directory.resolve("other.json"), "{\"vulnerabilities\": [{\"id\": 1}]}");
    Files.writeString(directory.resolve("PYSEC-1.yaml"), "id: PYSEC-1");
    Files.createSymbolicLink(directory.resolve("lost.json"), Path.of("nowhere"));
    Files.writeString(directory.resolve("README"), "a text");
    Files.writeString(Files.createDirectory(directory.resolve(".git")).resolve("HEAD"), "a text");
    AdvisoryFiles.Read read = AdvisoryFiles.read(directory, new Findings());
    assertThat(read.documents()).isEqualTo(1);
    assertThat(read.unread())
        .extracting(each -> Path.of(each.name()).getFileName().toString())
        .containsExactly(
            "PYSEC-1.yaml",
            "all.zip",
            "cut.json",
            "cut.json.gz",
            "cut.zip",
            "empty.json",
            "lost.json",
            "other.json");
  }

  /** Binaries signed for Secure Boot are built from a separate source package. */
  @ParameterizedTest
  @CsvSource({
    "linux-signed-amd64, 6.1.55-1, linux, 6.1.55-1",
    "linux-signed-6.12-arm64, 6.12.9-1~deb12u1, linux-6.12, 6.12.9-1~deb12u1",
    "linux-signed-hwe-6.8, 6.8.0-40.40, linux-hwe-6.8, 6.8.0-40.40",
    "grub-efi-amd64-signed, 1+2.06+13+deb12u1, grub2, 2.06-13+deb12u1",
    "grub-efi-amd64-signed, 1+2.02+dfsg1+20, grub2, 2.02+dfsg1-20",
    "fwupd-amd64-signed, 1:1.4+1, fwupd-efi, 1:1.4-1",
    "shim-helpers-amd64-signed, 1+15.8+1~deb12u1, shim, 15.8-1~deb12u1",
    "shim-signed, 1.44~1+deb12u1+15.8-1~deb12u1, shim, 15.8-1~deb12u1",
  })
  void mapsSignedPackagesToOriginalSource(
      String source, String version, String name, String originalVersion) throws IOException {
    InstalledPackage each =
        new InstalledPackage(
            "dpkg",
            "x",
            version,
            "amd64",
            source,
            version.replace('-', '+'),
            null,
            null,
            "/x",
            null,
            null,
            null);
    String next = originalVersion + ".1";
    write(name, "Debian:12", "{\"introduced\": \"0\"}, {\"fixed\": \"" + next + "\"}");
    assertThat(find(DEBIAN, each)).containsExactly("X-CVE-1 " + next);
    write(name, "Debian:12", "{\"introduced\": \"0\"}, {\"fixed\": \"" + originalVersion + "\"}");
    assertThat(find(DEBIAN, each)).isEmpty();
  }

  /** A source package's file name has no epoch, and modules are fixed per stream. */
  @ParameterizedTest
  @CsvSource({
    "1.28-421.el8, 5.26.3-421.el8, , true",
    "1.28-423.el8, 5.26.3-423.el8, , false",
    "1.30-452.module_el8, 5.30.1-452.module_el8, , true",
    "1.30-452.module_el8, 5.30.1-452.module_el8, perl:5.30, false",
    "1.31-461.module_el8, 5.32.1-461.module_el8, perl:5.32, true",
    "1.31-461.module_el8, 5.32.1-461.module_el8, , true",
  })
  void handlesRpmEpochsAndModuleStreams(
      String version, String source, @Nullable String stream, boolean isAffected)
      throws IOException {
    InstalledPackage each =
        new InstalledPackage(
            "rpm",
            "perl-Errno",
            version,
            "noarch",
            "perl",
            source,
            null,
            null,
            "/x",
            null,
            new PackageOrigin(Publisher.UNKNOWN, null, stream, null),
            null);
    boolean isModule = source.contains("module");
    String fixed = isModule ? "4:5.32.1-472.module_el8" : "4:5.26.3-423.el8";
    Files.writeString(
        directory.resolve("one.json"),
        osv(
                "X-CVE-1",
                "AlmaLinux:8",
                "perl",
                "{\"introduced\": \"0\"}, {\"fixed\": \"" + fixed + "\"}")
            .replace(
                "{\"schema", "{\"summary\": \"Moderate: perl:5.32 security update\", \"schema"));
    assertThat(find(system("almalinux", "AlmaLinux 8.9", "8.9"), each)).hasSize(isAffected ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({
    "DISTRIBUTION, shop, Debian:12, false, false",
    "DISTRIBUTION, shop, Debian:11, true, true",
    "THIRD_PARTY, tracked, Debian:12, true, true",
    "THIRD_PARTY, node-thing, Debian:12, true, true",
    "UNKNOWN, tracked, Debian:12, false, false",
    "UNKNOWN, node-thing, Debian:12, true, false",
    "UNKNOWN, shop, Debian:12, true, true",
  })
  void leavesALibraryOnlyToAnOwnerThatWasChecked(
      Publisher publisher, String name, String feed, boolean isCompared, boolean needsItsFeed)
      throws IOException {
    InstalledPackage owner =
        InstalledPackage.of("dpkg", name, "2")
            .withOrigin(new PackageOrigin(publisher, "Acme", null, null));
    InstalledPackage library =
        InstalledPackage.of("node", "thing", "1.0")
            .withOrigin(new PackageOrigin(publisher, null, null, name));
    write("tracked", feed, "{\"introduced\": \"0\"}, {\"fixed\": \"1\"}");
    Findings.Result result = compare(DEBIAN, owner, library);
    assertThat(result.unchecked().stream().anyMatch(each -> each.software().equals(library)))
        .isEqualTo(needsItsFeed);
    assertThat(String.join("", result.notes()).endsWith("1 package from Acme: " + name))
        .isEqualTo(publisher == Publisher.THIRD_PARTY);
    write("thing", "npm", "{\"introduced\": \"0\"}");
    assertThat(compare(DEBIAN, owner, library).vulnerable().containsKey(library))
        .isEqualTo(isCompared);
  }
}
