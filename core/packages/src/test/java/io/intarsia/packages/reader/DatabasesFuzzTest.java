package io.intarsia.packages.reader;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.FuzzInputs;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.SeededRandom;
import io.intarsia.packages.HostFile;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.VersionOrder;
import io.intarsia.packages.database.ApkDatabase;
import io.intarsia.packages.database.DpkgFiles;
import io.intarsia.packages.database.OpkgDatabase;
import io.intarsia.packages.files.InvalidFileException;
import io.intarsia.packages.files.PackagedFile;
import io.intarsia.packages.registry.Hive;
import io.intarsia.packages.registry.TestHive;
import io.intarsia.packages.sbom.PackageUrl;
import io.intarsia.packages.windows.Edition;
import io.intarsia.packages.windows.HostName;
import io.intarsia.packages.windows.InstalledPrograms;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/** Any database is either rejected or yields packages that can be stored and compared. */
class DatabasesFuzzTest {
  @RegisterExtension static final FuzzInputs INPUTS = new FuzzInputs();

  @TempDir Path root;

  static Stream<byte[]> hives() {
    TestHive hive =
        new TestHive()
            .set(
                "Microsoft\\Windows NT\\CurrentVersion",
                "ProductName",
                "Windows 10",
                "CurrentBuild",
                "22000")
            .set(
                "Microsoft\\Windows\\CurrentVersion\\Uninstall\\A",
                "DisplayName",
                "A",
                "DisplayVersion",
                2)
            .set(
                "Microsoft\\Windows\\CurrentVersion\\Uninstall\\名", "DisplayName", "B".repeat(8200))
            .set("Select", "Current", 1)
            .set("ControlSet001\\Services\\Tcpip\\Parameters", "Hostname", "host");
    return Stream.of("li", "lf", "lh", "ri").map(hive::bytes);
  }

  static Stream<byte[]> opkgFiles() {
    String intact =
        "Package: a\nVersion: 1:2~b-r3\nStatus: install user installed\nLicense: MIT\nSourceName: b\n";
    String truncated = intact + "\nPackage: b\nVersion: 1\0";
    return Stream.of(intact, truncated).map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("hives")
  @FuzzTest(maxDuration = "3h")
  void anyRegistryHiveIsReadOrRefused(byte[] bytes) throws IOException {
    readHive(bytes);
  }

  @Test
  void survivesRandomDamageToHives() throws IOException {
    Random random = SeededRandom.create();
    for (byte[] intact : hives().toList()) {
      for (int i = Boolean.getBoolean("intarsia.long") ? 20_000 : 300; i > 0; i--) {
        byte[] bytes = intact.clone();
        for (int j = 0; j < 40; j++) {
          bytes[4096 + random.nextInt(bytes.length - 4096)] = (byte) random.nextInt(256);
        }
        readHive(bytes);
      }
    }
  }

  private static void readHive(byte[] bytes) throws IOException {
    List<InstalledPackage> found = new ArrayList<>();
    try {
      Hive hive = new Hive(new MemorySource("hive", bytes));
      InstalledPrograms.ofMachine(hive, found::add);
      InstalledPrograms.ofUser(hive, found::add);
      assertThat(Edition.of(hive).name()).isNotEmpty();
      assertThat(HostName.of(hive)).isNotEqualTo("");
    } catch (InvalidFileException e) {
      assertThat(e.getMessage()).contains("hive");
    }
    check(found);
  }

  @MethodSource("opkgFiles")
  @FuzzTest(maxDuration = "3h")
  void anyOpkgDatabaseIsReadOrRefused(byte[] bytes) throws IOException {
    ByteSource source = new MemorySource("status", bytes);
    List<InstalledPackage> found = new ArrayList<>();
    try {
      OpkgDatabase.readStatus(source, found::add);
      if (!found.isEmpty()) {
        OpkgDatabase.readControl(found.getFirst(), source, found::add);
      }
    } catch (InvalidFileException e) {
      assertThat(e.getMessage()).contains("truncated");
    }
    check(found);
  }

  static Stream<byte[]> fileLists() {
    return Stream.of(
            "/a/b.jar\n/c/b.jar\n:\n" + "0".repeat(32) + "  a/b.jar\n",
            "P:a\nF:a\nR:b.jar\nZ:Q1p78yvTLG094tHE1+dToJGbmYzQE=\n")
        .map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("fileLists")
  @FuzzTest(maxDuration = "3h")
  void anyFileListYieldsOnlyTheWantedFiles(byte[] bytes) throws IOException {
    Path dpkg = root.resolve("var/lib/dpkg");
    Files.createDirectories(dpkg.resolve("info"));
    for (String name : List.of("diversions", "info/a.list", "info/a.md5sums")) {
      Files.write(dpkg.resolve(name), bytes);
    }
    Set<String> names = Set.of("b.jar");
    List<PackagedFile> found =
        new ArrayList<>(
            new DpkgFiles(HostFile.tree(root)).named(InstalledPackage.of("dpkg", "a", "1"), names));
    ApkDatabase.listFiles(
        new MemorySource("installed", bytes), names, (_, all) -> found.addAll(all));
    INPUTS.parsed(!found.isEmpty());
    assertThat(found).allMatch(each -> each.path().endsWith("b.jar"));
  }

  private static void check(List<InstalledPackage> found) throws IOException {
    INPUTS.parsed(!found.isEmpty());
    InstalledSoftware software =
        new InstalledSoftware(null, found, List.of(), List.of(), List.of());
    assertThat(SoftwareCodec.decode(SoftwareCodec.encode(software))).isEqualTo(software);
    for (InstalledPackage each : found) {
      assertThat((each.name() + each.version()).chars()).noneMatch(Character::isISOControl);
      assertThat(VersionOrder.of(each.manager()).compare(each.version(), each.version())).isZero();
      assertThat(PackageUrl.of(each, null)).matches("pkg:[!-~]+");
    }
  }
}
