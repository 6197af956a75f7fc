package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Fat;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Programs that hivex writes to the registry appear in every package command. */
public class WindowsProgramsTest {
  @TempDir Path tmp;

  @Test
  void showsSearchesComparesAndExportsPrograms() throws IOException {
    Cli cli = Cli.create(tmp.resolve("store"));
    cli.good("checkin", disk("9.20"), "win");
    cli.good("checkin", disk("24.09"), "win");
    String withoutHive = "--allow-incomplete=package-database";

    assertThat(cli.json("show", "win").get("system").get("name").asString())
        .isEqualTo("Windows Server 2025");
    JsonNode packages = cli.json("packages", "win", "--manager", "windows", withoutHive);
    assertThat(packages)
        .map(each -> each.required("version").asString())
        .containsExactly("24.09", "");
    assertThat(packages.at("/1/notExamined/0").asString()).endsWith("SYSTEM: the hive is missing");
    assertThat(cli.json("search", "--package", "windows:7-zip<24", withoutHive).toString())
        .contains("9.20")
        .doesNotContain("24.09");
    JsonNode upgraded =
        cli.json("compare", "win@1", "win@2", "--packages", withoutHive).get("upgraded");
    assertThat(upgraded.findValuesAsString("to")).containsExactly("24.09");
    assertThat(new String(cli.good("sbom", "win", withoutHive), StandardCharsets.UTF_8))
        .contains("pkg:generic/7-Zip@24.09");
  }

  /** The names are in another case than the usual one, as in Windows XP. */
  private Path disk(String version) throws IOException {
    Path tree = Files.createDirectories(tmp.resolve(version));
    Files.write(
        Files.createDirectories(tree.resolve("WINDOWS/system32/config")).resolve("software"),
        emptyHive());
    Files.writeString(
        tree.resolve("script"),
        """
        add Microsoft
        cd Microsoft
        add Windows
        add Windows NT
        cd Windows NT
        add CurrentVersion
        cd CurrentVersion
        setval 1
        ProductName
        string:Windows Server 2025
        cd \\Microsoft\\Windows
        add CurrentVersion
        cd CurrentVersion
        add Uninstall
        cd Uninstall
        add Program
        cd Program
        setval 2
        DisplayName
        string:7-Zip
        DisplayVersion
        string:%s
        commit
        """
            .formatted(version));
    Tool.script(
        tree,
        "hivexsh -w WINDOWS/system32/config/software <script && echo"
            + " >WINDOWS/system32/ntoskrnl.exe");
    Path disk = Fat.make(tree.resolve("disk.raw"), "", 1, 1 << 20);
    Fat.mtools(disk, "mcopy", "-s", tree.resolve("WINDOWS"), "::/");
    return disk;
  }

  /** A header, and a bin with the root key, its security descriptor and free space. */
  public static byte[] emptyHive() {
    ByteBuffer bin =
        ByteBuffer.allocate(4096).order(ByteOrder.LITTLE_ENDIAN).put(ascii("hbin")).putInt(8, 4096);
    bin.putInt(32, -88)
        .put(36, ascii("nk"))
        .put(38, (byte) 0x2c)
        .putInt(36 + 28, -1)
        .putInt(36 + 44, 120);
    bin.putInt(120, -48).put(124, ascii("sk")).putInt(168, 4096 - 168);
    ByteBuffer hive = ByteBuffer.allocate(8192).order(ByteOrder.LITTLE_ENDIAN).put(ascii("regf"));
    hive.putInt(20, 1).putInt(24, 5).putInt(36, 32).putInt(40, 4096).put(4096, bin.array());
    int checksum = 0;
    for (int at = 0; at < 508; at += 4) {
      checksum ^= hive.getInt(at);
    }
    return hive.putInt(508, checksum).array();
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
