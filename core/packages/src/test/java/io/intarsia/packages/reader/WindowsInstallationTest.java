package io.intarsia.packages.reader;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.packages.HostFile;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.OperatingSystem;
import io.intarsia.packages.registry.TestHive;
import io.intarsia.packages.sbom.PackageUrl;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WindowsInstallationTest {
  private static final String SOFTWARE = "/Windows/System32/config/SOFTWARE";
  private static final String SYSTEM = "/Windows/System32/config/SYSTEM";
  private static final String VERSION = "Microsoft\\Windows NT\\CurrentVersion";
  private static final String UNINSTALL = "Microsoft\\Windows\\CurrentVersion\\Uninstall\\";

  @TempDir Path root;

  @BeforeEach
  void install() throws IOException {
    write("/Windows/System32/ntoskrnl.exe", new byte[1]);
    write(SOFTWARE, new TestHive().bytes());
    write(SYSTEM, new TestHive().bytes());
  }

  private void write(String path, byte[] bytes) throws IOException {
    Path file = root.resolve(path.substring(1));
    Files.createDirectories(file.resolveSibling("."));
    Files.write(file, bytes);
  }

  private InstalledSoftware read() throws IOException {
    return new SoftwareReader(
            List.of(new SoftwareReader.Source("p1", HostFile.tree(root), List.of())), new NoFacts())
        .read(null);
  }

  private OperatingSystem system() throws IOException {
    return Objects.requireNonNull(read().system());
  }

  private List<String> programs() throws IOException {
    return read().packages().stream()
        .map(each -> PackageUrl.of(each, null) + " " + each.path())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "Windows 10 Pro, 19045, Windows 10 Pro",
    "Windows 10 Pro, 22000, Windows 11 Pro",
    "Windows Server 2025 Standard, 26100, Windows Server 2025 Standard",
  })
  void detectsWindows11ByBuildNumber(String product, String build, String name) throws IOException {
    TestHive hive =
        new TestHive().set(VERSION, "ProductName", product, "CurrentBuildNumber", build, "UBR", 7);
    hive.set(
        VERSION,
        "CurrentVersion",
        "6.3",
        "CurrentMajorVersionNumber",
        10,
        "CurrentMinorVersionNumber",
        0);
    write(SOFTWARE, hive.set(VERSION, "DisplayVersion", "22H2").bytes());

    assertThat(system().name()).isEqualTo(name + " 22H2 (build " + build + ".7)");
    assertThat(system().release()).isEqualTo("10.0." + build);
  }

  @Test
  void readsWindows2000() throws IOException {
    TestHive hive =
        new TestHive()
            .set(VERSION, "ProductName", "Microsoft Windows 2000", "CurrentVersion", "5.0");
    write(
        SOFTWARE,
        hive.set(VERSION, "CurrentBuildNumber", "2195", "CSDVersion", "Service Pack 4")
            .bytes("lf"));
    Files.move(root.resolve("Windows"), root.resolve("WINNT"));
    String user = "/Documents and Settings/ann/ntuser.dat";
    write(user, new TestHive().set("Software\\" + UNINSTALL + "a", "DisplayName", "A").bytes("lf"));

    assertThat(system().name()).isEqualTo("Microsoft Windows 2000 Service Pack 4 (build 2195)");
    assertThat(system().release()).isEqualTo("5.0.2195");
    assertThat(programs()).containsExactly("pkg:generic/A " + user);
  }

  @Test
  void takesTheHostNameFromTheCurrentControlSet() throws IOException {
    TestHive hive = new TestHive().set("Select", "Current", 2, "LastKnownGood", 1);
    hive.set("ControlSet001\\Services\\Tcpip\\Parameters", "Hostname", "old");
    write(
        SYSTEM,
        hive.set("ControlSet002\\Control\\ComputerName\\ComputerName", "ComputerName", "NEW")
            .bytes());
    assertThat(system().hostname()).isEqualTo("NEW");

    write(
        SYSTEM, hive.set("ControlSet002\\services\\Tcpip\\Parameters", "HostName", "new").bytes());
    assertThat(system().hostname()).isEqualTo("new");
  }

  @Test
  void listsNative32BitAndPerUserPrograms() throws IOException {
    TestHive hive = new TestHive().set(UNINSTALL + "Nameless", "DisplayVersion", "1");
    hive.set(UNINSTALL + "{1}", "DisplayName", "C/C++ Runtime", "DisplayVersion", "14.0");
    hive.set(
        "Wow6432Node\\" + UNINSTALL + "{2}",
        "DisplayName",
        "C/C++ Runtime",
        "DisplayVersion",
        "14.0");
    write(SOFTWARE, hive.bytes());
    String user = "/Users/ann/NTUSER.DAT";
    write(
        user,
        new TestHive()
            .set("SOFTWARE\\" + UNINSTALL + "z", "DisplayName", "Zoom", "DisplayVersion", 6)
            .bytes());
    Files.createSymbolicLink(root.resolve("Users/Default User"), Path.of("ann"));
    Files.createSymbolicLink(root.resolve("Documents and Settings"), Path.of("Users"));

    assertThat(programs())
        .containsExactly(
            "pkg:generic/C%2FC%2B%2B%20Runtime@14.0 " + SOFTWARE,
            "pkg:generic/C%2FC%2B%2B%20Runtime@14.0?arch=i386 " + SOFTWARE,
            "pkg:generic/Zoom@6 " + user);
    assertThat(read().notes()).isEmpty();
  }

  /** Windows recovers a hive whose sequence numbers differ, or whose checksum is wrong. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void reportsUnappliedLogs(boolean isSequence) throws IOException {
    byte[] hive = new TestHive().set(UNINSTALL + "a", "DisplayName", "A").bytes();
    hive[isSequence ? 4 : 508]++;
    write(SOFTWARE, isSequence ? TestHive.withChecksum(hive) : hive);

    assertThat(programs()).hasSize(1);
    assertThat(read().notes())
        .singleElement()
        .asString()
        .startsWith(SOFTWARE)
        .contains("unapplied");
  }

  @Test
  void skipsAndReportsCorruptKeysAndHives() throws IOException {
    TestHive hive = new TestHive().set("Broken").set(UNINSTALL + "Broken", "DisplayName", "Lost");
    hive.set(UNINSTALL + "Intact", "DisplayName", "A")
        .set("WOW6432Node\\" + UNINSTALL + "b", "DisplayName", "B");
    byte[] bytes = hive.bytes();
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    bytes[text.indexOf("Broken") - 76] = 'x';
    bytes[text.lastIndexOf("Broken") - 76] = 'x';
    write(SOFTWARE, bytes);
    Files.delete(root.resolve(SYSTEM.substring(1)));
    write("/Users/ann/NTUSER.DAT", new byte[8192]);

    assertThat(programs())
        .containsExactly("pkg:generic/A " + SOFTWARE, "pkg:generic/B?arch=i386 " + SOFTWARE);
    assertThat(system().name()).isEqualTo("Windows");
    assertThat(read().notes())
        .containsExactly(
            SOFTWARE + ": the hive is damaged at offset " + (text.lastIndexOf("Broken") - 80),
            SYSTEM + ": the hive is missing",
            "/Users/ann/NTUSER.DAT: not a registry hive");
  }
}
