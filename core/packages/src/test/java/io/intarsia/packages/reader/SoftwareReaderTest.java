package io.intarsia.packages.reader;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.packages.HostFile;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.OperatingSystem;
import io.intarsia.packages.sbom.PackageUrl;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads package databases both in their documented form and as modified by users and tools. */
class SoftwareReaderTest {
  private static final String DPKG_STATUS =
      """
      Package: libssl3
      Status: install ok installed
      Architecture: amd64
      Source: openssl (3.0.14-1)
      Version: 3.0.14-1+b1
      Description: Secure Sockets Layer
       Version: of a continued line

      Package: gone
      Status: deinstall ok config-files
      Version: 1

      Package: redis
      Status: hold ok half-configured
      Section: database
      Version: 5:7.0.15-1
      Architecture: amd64
      """;

  private static final List<String> DEBIAN_PACKAGES =
      List.of(
          "dpkg libssl3 3.0.14-1+b1 amd64, openssl 3.0.14-1",
          "dpkg redis 5:7.0.15-1 amd64, in database");

  @TempDir Path root;

  private void write(String path, String text) throws IOException {
    Path file = root.resolve(path);
    Files.createDirectories(file.resolveSibling("."));
    Files.writeString(file, text);
  }

  private InstalledSoftware read() throws IOException {
    return new SoftwareReader(
            List.of(
                new SoftwareReader.Source("p1", HostFile.tree(root), List.of(new HostFile(root)))),
            new NoFacts())
        .read(null);
  }

  private List<String> packages() throws IOException {
    InstalledSoftware software = read();
    assertThat(software.notes()).isEmpty();
    return software.packages().stream().map(SoftwareReaderTest::describe).toList();
  }

  private static String describe(InstalledPackage each) {
    String text = each.manager() + " " + each.name() + " " + each.version();
    text += each.architecture().isEmpty() ? "" : " " + each.architecture();
    text += each.source() == null ? "" : ", " + each.source();
    text += each.sourceVersion() == null ? "" : " " + each.sourceVersion();
    text += each.section() == null ? "" : ", in " + each.section();
    return text + (each.licence() == null ? "" : ", " + each.licence());
  }

  @Test
  void readsDpkgStatus() throws IOException {
    write("var/lib/dpkg/status", DPKG_STATUS);
    assertThat(packages()).isEqualTo(DEBIAN_PACKAGES);
  }

  @Test
  void reportsAnUnmergedDpkgJournal() throws IOException {
    write("var/lib/dpkg/status", DPKG_STATUS);
    write("var/lib/dpkg/updates/tmp.i", "#padding\n");
    assertThat(packages()).isEqualTo(DEBIAN_PACKAGES);
    write("var/lib/dpkg/updates/0000", "Package: new\nStatus: install ok unpacked\nVersion: 1\n");
    assertThat(read().notes()).singleElement().asString().contains("dpkg --configure -a");
  }

  @Test
  void acceptsCrlfAndByteOrderMark() throws IOException {
    write("var/lib/dpkg/status", "\uFEFF" + DPKG_STATUS.strip().replace("\n", "\r\n"));
    assertThat(packages()).isEqualTo(DEBIAN_PACKAGES);
  }

  @Test
  void readsDistrolessStatusDirectory() throws IOException {
    write("var/lib/dpkg/status.d/tzdata", "Package: tzdata\nVersion: 2026a-0\nArchitecture: all");
    write("var/lib/dpkg/status.d/tzdata.md5sums", "5a0f0b1c  usr/share/zoneinfo/UTC\n");
    assertThat(packages()).containsExactly("dpkg tzdata 2026a-0 all");
  }

  @Test
  void readsLicencesFromMachineReadableCopyrightFiles() throws IOException {
    write("var/lib/dpkg/status", DPKG_STATUS);
    write(
        "usr/share/doc/redis/copyright",
        """
        Format: https://www.debian.org/doc/packaging-manuals/copyright-format/1.0/

        Files: *
        License: BSD-3-clause

        Files: deps/*
        License: MIT and BSD-3-clause
         Permission is granted

        License: MIT
        """);
    write("usr/share/doc/libssl3/copyright", "Licence: whatever it says\nLicense: in free text\n");
    assertThat(packages())
        .contains(DEBIAN_PACKAGES.getFirst(), DEBIAN_PACKAGES.getLast() + ", BSD-3-clause and MIT");
  }

  @Test
  void readsApkDatabase() throws IOException {
    write(
        "lib/apk/db/installed",
        """
        C:Q1p78yvTLG094tHE1+dToJGbmYzQE=
        P:libcrypto3
        V:3.3.2-r1
        A:x86_64
        S:1743291
        L:Apache-2.0
        o:openssl
        D:so:libc.musl-x86_64.so.1
        F:usr/lib
        R:libcrypto.so.3
        a:0:0:755

        P:musl
        V:1.2.5-r1
        A:x86_64
        L:MIT
        o:musl
        """);
    assertThat(packages())
        .containsExactly(
            "apk libcrypto3 3.3.2-r1 x86_64, openssl, Apache-2.0", "apk musl 1.2.5-r1 x86_64, MIT");
  }

  @Test
  void readsPacmanDatabase() throws IOException {
    write("var/lib/pacman/local/ALPM_DB_VERSION", "9\n");
    write(
        "var/lib/pacman/local/mariadb-11.6.2-1/desc",
        """
        %NAME%
        mariadb

        %VERSION%
        1:11.6.2-1

        %BASE%
        mariadb

        %LICENSE%
        GPL-2.0-only
        LGPL-2.1-only

        %ARCH%
        x86_64
        """);
    assertThat(packages())
        .containsExactly("pacman mariadb 1:11.6.2-1 x86_64, GPL-2.0-only and LGPL-2.1-only");
  }

  @ParameterizedTest
  @ValueSource(strings = {"usr", "var", "opt"})
  void readsOpkgDatabase(String top) throws IOException {
    write(
        top + "/lib/opkg/status",
        """
        Package: libopenssl3
        ABIVersion: 3
        Version: 3.0.15-r1
        Status: install ok installed
        Architecture: x86_64
        Conffiles:
         /etc/ssl/openssl.cnf 5a0f0b1c

        Package: gone
        Version: 1
        Status: install prefer,user not-installed

        Package: dropbear
        Version: 2024.86-r1
        Status: install user installed
        Architecture: x86_64
        """);
    write(
        top + "/lib/opkg/info/libopenssl3.control",
        """
        Package: libopenssl3
        Source: package/libs/openssl
        SourceName: libopenssl
        License: Apache-2.0
        Section: libs
        """);
    assertThat(packages())
        .containsExactly(
            "opkg dropbear 2024.86-r1 x86_64",
            "opkg libopenssl3 3.0.15-r1 x86_64, libopenssl, in libs, Apache-2.0");
    OperatingSystem openWrt =
        new OperatingSystem("openwrt", "OpenWrt", "24.10.4", null, List.of(), null, null);
    assertThat(PackageUrl.of(read().packages().getFirst(), openWrt))
        .isEqualTo("pkg:opkg/openwrt/dropbear@2024.86-r1?arch=x86_64&distro=openwrt-24.10.4");
  }

  @Test
  void reportsEveryCutBeforeTheEndOfAVersion() throws IOException {
    String first = "Package: busybox\nVersion: 1\nInstalled-Time: 1\n\n";
    String second = "Package: dnsmasq\nVersion: 2022.82";
    for (int length = 1; length <= second.length(); length++) {
      write("usr/lib/opkg/status", first + second.substring(0, length));
      assertThat(read().notes()).singleElement().asString().contains("truncated");
    }
    write("usr/lib/opkg/status", first + second + "\n");
    assertThat(read().notes()).isEmpty();
    write("var/lib/pacman/local/zsh-5.9/desc", "%NAME%\nzsh\n\n%VERS");
    assertThat(read().notes()).singleElement().asString().contains("zsh-5.9", "truncated");
  }

  @Test
  void reportsADatabaseWithALostBlock() throws IOException {
    write("var/lib/dpkg/status", "\0".repeat(4096) + "\n\n" + DPKG_STATUS + "\n");
    assertThat(read().notes())
        .containsExactly("/var/lib/dpkg/status: the file is corrupt, so packages may be missing");
    assertThat(read().packages()).extracting(InstalledPackage::name).contains("libssl3");
  }

  @Test
  void reportsTruncatedDatabases() throws IOException {
    write("var/lib/dpkg/status", DPKG_STATUS + "Maintainer: Chris La");
    write("lib/apk/db/installed", "P:musl\nV:1.2.5-r0\nF:lib\nR:ld-mu");
    write("usr/lib/opkg/status", "Package:\n");
    write("usr/lib/opkg/info/dropbear.control", "Package: dropbear\n");
    assertThat(read().notes())
        .containsExactly(
            "/var/lib/dpkg/status: the file is truncated, so packages may be missing",
            "/lib/apk/db/installed: the file is truncated, so packages may be missing",
            "/usr/lib/opkg/info/: opkg's status file lacks 1 of the packages that are here");
    assertThat(read().packages())
        .extracting(InstalledPackage::name)
        .containsExactly("musl", "libssl3", "redis");
  }

  @Test
  void readsPythonNodeRubyAndJavaPackages() throws IOException {
    write(
        "usr/lib/python3/dist-packages/requests-2.32.3.dist-info/METADATA",
        "Metadata-Version: 2.1\n"
            + "Name: requests\n"
            + "Version: 2.32.3\n"
            + "License: Apache-2.0\n\n"
            + "Name: no\n");
    write(
        "srv/node_modules/@types/node/package.json",
        "{\"name\": \"@types/node\", \"version\": \"22.1.0\", \"license\": \"MIT\", \"files\":"
            + " [{}]}");
    write("srv/node_modules/@types/node/test/package.json", "{\"name\": \"fixture\"}");
    write(
        "var/lib/gems/3.1.0/specifications/rack-3.1.8.gemspec",
        """
        Gem::Specification.new do |s|
          s.name = "rack".freeze
          s.version = "3.1.8".freeze
          s.licenses = ["MIT".freeze]
        end
        """);
    try (ZipOutputStream jar =
        new ZipOutputStream(Files.newOutputStream(root.resolve("srv/guava.jar")))) {
      jar.putNextEntry(new ZipEntry("META-INF/maven/com.google.guava/guava/pom.properties"));
      jar.write(
          "groupId=com.google.guava\nartifactId=guava\nversion=33.4.0-jre\n"
              .getBytes(StandardCharsets.UTF_8));
      jar.putNextEntry(new ZipEntry("META-INF/maven/com.google.guava/guava/pom.xml"));
      jar.write(
          "<name>Guava</name><licenses>\n <license>\n  <name>Apache-2.0</name></license></licenses>"
              .getBytes(StandardCharsets.UTF_8));
    }
    assertThat(packages())
        .containsExactly(
            "java com.google.guava:guava 33.4.0-jre, Apache-2.0",
            "node @types/node 22.1.0, MIT",
            "python requests 2.32.3, Apache-2.0",
            "ruby rack 3.1.8, MIT");
  }

  @Test
  void readsNodeApplicationsThatNpmMayHave() throws IOException {
    write("var/www/package.json", node("ghost", "'engines':{'node':'18'},'private':false,"));
    write("srv/own/package.json", node("own", "'private':true,"));
    write("opt/code/extensions/npm/package.json", node("npm", "'engines':{'vscode':'1'},"));
    write("var/www/test/fixtures/a/package.json", node("fixture", ""));
    write("var/www/node_modules/a/esm/package.json", node("stub", ""));
    write("var/www/template/package.json", "{<%= name %>}");
    write("var/www/esm/package.json", "{}");
    assertThat(packages()).containsExactly("node ghost 1");
    assertThat(read().notes()).isEmpty();
  }

  @Test
  void readsYarnsArchives() throws IOException {
    yarn("@s-a-npm-1.0.0-rc.1-ced0e1f617-86706ce5b3.zip", "@s/a", node("@s/a", ""));
    yarn("b-patch-ced0e1f617-10c0.zip", "b", node("b", ""));
    yarn("c-npm-1-ced0e1f617-8.zip", "c/node_modules/bundled", node("bundled", ""));
    yarn("d-npm-1-ced0e1f617-8.zip", "d", "{}");
    yarn("e-npm-1-ced0e1f617-8.zip", "e/test", node("stub", ""));
    Files.copy(root.resolve("b-patch-ced0e1f617-10c0.zip"), root.resolve("a-backup.zip"));
    assertThat(packages()).containsExactly("node @s/a 1", "node b 1", "node bundled 1", "node d ");
    write("cut-npm-1-ced0e1f617-8.zip", "PK");
    assertThat(read().notes()).containsExactly("/cut-npm-1-ced0e1f617-8.zip: not a ZIP archive");
  }

  private static String node(String name, String fields) {
    return "{%s'name':'%s','version':'1'}".formatted(fields, name).replace('\'', '"');
  }

  private void yarn(String file, String directory, String json) throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(root.resolve(file)))) {
      zip.putNextEntry(new ZipEntry("node_modules/" + directory + "/package.json"));
      zip.write(json.getBytes(StandardCharsets.UTF_8));
    }
  }

  @Test
  void readsEggs() throws IOException {
    write("a-1.egg/EGG-INFO/PKG-INFO", "Name: a\nVersion: 1\n");
    write("b.egg-info/METADATA", "Name: b\nVersion: 2\n");
    write("model.egg", "<CoordinateSystem> { Z-up }");
    try (ZipOutputStream egg = new ZipOutputStream(Files.newOutputStream(root.resolve("c.egg")))) {
      egg.putNextEntry(new ZipEntry("EGG-INFO/PKG-INFO"));
      egg.write("Name: c\nVersion: 3\n".getBytes(StandardCharsets.UTF_8));
    }
    assertThat(packages()).containsExactly("python a 1", "python b 2", "python c 3");
  }

  @Test
  void readsUnpackedJarButNotMavensWorkFiles() throws IOException {
    String properties = "groupId=org.json\nartifactId=json\nversion=1\n";
    write("opt/app/META-INF/maven/org.json/json/pom.properties", properties);
    write("src/target/maven-archiver/pom.properties", properties);
    assertThat(packages()).containsExactly("java org.json:json 1");
  }

  @Test
  void listsPackagesWithIncompleteMetadataButNotStubs() throws IOException {
    for (String directory :
        List.of(
            "a",
            "a/node_modules/@s/b",
            ".pnpm/c@1/node_modules/c",
            ".vite",
            "a/esm",
            "a/test/node_modules/stub",
            "../fixtures/node_modules/stub")) {
      write("srv/node_modules/" + directory + "/package.json", "{\"name\": \"a\"}");
    }
    write("lib/PyYAML-3.1.dist-info/METADATA", "");
    write("gems/specifications/net-http-0.4.1.gemspec", "");
    write("app/META-INF/maven/org.json/json/pom.properties", "artifactId=json");
    assertThat(packages())
        .containsExactly(
            "java json ", "node @s/b ", "node a ", "node c ", "python PyYAML ", "ruby net-http ");
  }

  @Test
  void reportsCorruptFilesAndKeepsOtherPackages() throws IOException {
    write("var/lib/dpkg/status", DPKG_STATUS);
    write("var/lib/rpm/Packages", "\0".repeat(5000));
    write("srv/app.jar", "PK");
    InstalledSoftware software = read();
    assertThat(software.packages()).hasSize(2);
    assertThat(software.notes())
        .containsExactly(
            "/var/lib/rpm/Packages: not an rpm database", "/srv/app.jar: not a ZIP archive");
  }
}
