package io.intarsia.cli.command.vms;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.DroppedRanges;
import io.intarsia.backup.StoredMachine;
import io.intarsia.boot.probe.BootTest;
import io.intarsia.boot.qemu.VmOptions;
import io.intarsia.bytes.MemorySource;
import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.host.HostProgram;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Boots guests that consist of one boot sector. interop/boot/debian.sh boots real systems. */
@Tag("daemon")
class BootCommandsTest {
  /** Writes the string that follows it to the first serial port, then halts. */
  private static final String PRINT = "fa31c08ed8fcbe177cbaf803ac84c07403eeebf8f4ebfd";

  @TempDir Path home;

  @BeforeEach
  void createStore() {
    Run.good(home, "init");
  }

  private static byte[] diskThatPrints(String text) {
    ByteBuffer disk = ByteBuffer.allocate(1 << 20).put(HexFormat.of().parseHex(PRINT));
    disk.put(("\r\n" + text).getBytes(StandardCharsets.US_ASCII));
    return disk.putShort(510, (short) 0x55aa).array();
  }

  private void checkIn(String name, byte[] disk) throws IOException {
    Run.good(home, "checkin", Files.write(home.resolve(name + ".raw"), disk).toString(), name);
  }

  private void backUp(String name, String definition, byte[]... contents) throws IOException {
    List<StoredMachine.Disk> targets = new ArrayList<>();
    List<GivenMachine.Disk> disks = new ArrayList<>();
    for (byte[] content : contents) {
      String target = "sd" + (char) ('a' + disks.size());
      targets.add(new StoredMachine.Disk(target, "", false, "", "", ""));
      disks.add(new GivenMachine.Disk(new MemorySource(target, content), 512, null));
    }
    try (Library library = Libraries.open(home.resolve(".intarsia"))) {
      library.checkIn(
          new GivenMachine(
              disks,
              new StoredMachine(
                      definition,
                      "",
                      targets,
                      null,
                      false,
                      StoredMachine.Origin.UNKNOWN,
                      List.of(),
                      DroppedRanges.NONE)
                  .files(),
              null),
          CheckInRequest.builder(name).build(),
          Progress.none());
    }
  }

  @Test
  void passesOnALoginPromptAndKeepsOnlyLogAndScreenshot() throws IOException {
    checkIn("good", diskThatPrints("\033[1mWelcome\r\ntiny login: "));
    JsonNode result = Run.json(home, "test-boot", "good");
    assertThat(result.get("result").asString()).isEqualTo("passed");
    assertThat(result.get("failedServices")).isEmpty();
    assertThat(result.get("failedServicesComplete").asBoolean()).isFalse();
    assertThat(Path.of(result.get("consoleLog").asString())).content().contains("\nWelcome\n");
    assertThat(ImageIO.read(Path.of(result.get("screenshot").asString()).toFile()).getWidth())
        .isGreaterThanOrEqualTo(640);
    assertThat(Run.json(home, "live")).isEmpty();
  }

  @Test
  void namesAFailedServiceButPasses() throws IOException {
    checkIn("web", diskThatPrints("web login: [FAILED] Failed to start nginx.service.\r\n"));
    assertThat(Run.good(home, "test-boot", "web").text())
        .contains("web@1: passed", "failed services: nginx.service (possibly others)");
  }

  /** The code writes to the ACPI power management port, or to the reset control register. */
  @ParameterizedTest
  @CsvSource({"ba0406b80020ef, powered off", "baf90cb006ee, rebooted"})
  void failsIfTheGuestPowersOffOrReboots(String code, String reason) throws IOException {
    byte[] disk = diskThatPrints("tiny login: ");
    ByteBuffer.wrap(disk)
        .put(PRINT.indexOf("f4ebfd") / 2, HexFormat.of().parseHex("eb6a")) // jump to byte 128
        .put(128, HexFormat.of().parseHex(code + "f4"));
    checkIn("brief", disk);
    Run run = Run.at(home, "test-boot", "brief");
    assertThat(run.status()).as(run.err()).isEqualTo(1);
    assertThat(run.text()).contains("failed", reason);
  }

  /**
   * The first boot prints a panic and resets the machine. A CMOS cell makes later boots print the
   * text at byte 256.
   */
  @ParameterizedTest
  @CsvSource({"tiny login:, 0, login prompt", "Kernel panic - not syncing, 1, kernel panic"})
  void toleratesOnePanicFollowedByAReset(String next, int status, String reason)
      throws IOException {
    String code =
        "fa31c08ed8fcb070e670e4713c5a7414b070e670b05ae671be807ce80f00b006"
            + "baf90ceebe007de80300f4ebfdbaf803ac84c07403eeebf8c3";
    byte[] disk = diskThatPrints("");
    ByteBuffer.wrap(disk)
        .put(HexFormat.of().parseHex(code))
        .put(128, "\nKernel panic - not syncing: VFS\n".getBytes(StandardCharsets.US_ASCII))
        .put(256, ("\n" + next + " ").getBytes(StandardCharsets.US_ASCII));
    checkIn("twice", disk);
    Run run = Run.at(home, "test-boot", "twice");
    assertThat(run.status()).as(run.text()).isEqualTo(status);
    assertThat(run.text()).contains(reason);
  }

  @Test
  void reportsUnknownIfTheGuestNeedsANewerProcessor() throws IOException {
    checkIn(
        "new",
        diskThatPrints(
            "Fatal glibc error: CPU does not support x86-64-v3\nKernel panic - not syncing\n"));
    Run run = Run.at(home, "test-boot", "new", "--passed-before");
    assertThat(run.status()).as(run.text()).isEqualTo(5);
    assertThat(run.text()).contains("newer processor");
  }

  @Test
  void reportsUnknownOnTimeout() throws IOException {
    checkIn("silent", diskThatPrints("Last login: never"));
    Run run = Run.at(home, "test-boot", "silent", "--timeout", "1");
    assertThat(run.status()).as(run.err()).isEqualTo(5);
    assertThat(run.text()).contains("silent@1: unknown");
    // On an overloaded host, the result stays unknown.
    Run known = Run.at(home, "test-boot", "silent", "--timeout", "1", "--passed-before");
    assertThat(known.status())
        .as(known.text())
        .isEqualTo(known.text().contains("overloaded") ? 5 : 1);
  }

  @Test
  void blamesTheHostForAGuestThatItCannotRun() throws IOException {
    String complaint = "Fatal glibc error: CPU does not support x86-64-v3\n";
    checkIn("old", diskThatPrints(complaint + "Kernel panic - not syncing\n"));
    checkIn("broken", new byte[1 << 20]);
    try (LibraryServices library = LibraryServices.of(Libraries.open(home.resolve(".intarsia")))) {
      BootTest test = new BootTest(library, VmOptions.DEFAULT, BootTest.DEFAULT_TIMEOUT, _ -> {});
      assertThat(test.run(new ImageReference("old", 1)).hostFault()).isNotNull();
      assertThat(test.run(new ImageReference("broken", 1)).hostFault()).isNull();
    }
  }

  @Test
  void failsWithoutABootLoader() throws IOException {
    byte[] withoutSignature = diskThatPrints("tiny login: ");
    withoutSignature[510] = 0;
    byte[] withoutCode = new byte[1 << 20];
    ByteBuffer.wrap(withoutCode).putShort(510, (short) 0x55aa);
    for (byte[] disk : List.of(withoutSignature, withoutCode)) {
      checkIn("bad", disk);
      Run run = Run.at(home, "test-boot", "bad");
      assertThat(run.status()).as(run.err()).isEqualTo(1);
      assertThat(run.text()).contains("failed", "no bootable device");
    }
  }

  @Test
  void followsTheBootOrderOfABackup() throws IOException {
    String definition =
        """
        <domain><os><type arch='x86_64' machine='pc-i440fx-7.2'>hvm</type></os><devices>
        <disk><target dev='sda' bus='ide'/></disk><disk><target dev='sdb' bus='sata'/></disk>
        <disk><target dev='sdc' bus='scsi'/><boot order='1'/></disk></devices></domain>
        """;
    byte[] other = diskThatPrints("You are in emergency mode.");
    backUp("web", definition, other, other, diskThatPrints("web login: "));
    assertThat(Run.good(home, "test-boot", "web").text())
        .contains("web@1: passed", "failed services: unknown");
    assertThat(Run.json(home, "live")).isEmpty();
  }

  @Test
  void isolatesABackupAndPreventsOptionInjection() throws IOException {
    String definition =
        """
        <domain><os><type machine='q35,kernel=/evil'/><loader type='pflash'>/evil</loader>
        <nvram>/evil</nvram></os><devices><emulator>/evil</emulator>
        <disk><source file='/evil'/><target dev='sda' bus='evil'/><serial>a,file=/evil</serial></disk>
        <interface><mac address='52:54:00:00:00:01,romfile=/evil'/><model type='evil'/></interface>
        </devices></domain>
        """;
    backUp("web", definition, diskThatPrints(""));
    assertThat(Run.good(home, "run", "web", "--dry-run", "--port", "8080:80").text())
        .contains("if=pflash", "restrict=on", "hostfwd=tcp:127.0.0.1:8080-:80")
        .doesNotContain("evil");
    assertThat(Run.good(home, "run", "web", "--dry-run", "--network").text())
        .contains("filter-redirector")
        .doesNotContain("restrict");
  }

  @Test
  void refusesAnAllowedAddressThatCannotWork() throws IOException {
    checkIn("tiny", diskThatPrints(""));
    for (String address : List.of("127.0.0.1", "3142", "127.0.0.1:0", "::1:80", "a,b:80")) {
      assertThat(Run.at(home, "run", "tiny", "--dry-run", "--allow-address", address).err())
          .contains("invalid --allow-address '" + address + "'");
    }
    assertThat(Run.at(home, "run", "tiny", "--no-network", "--allow-address", "[::1]:80").err())
        .contains("only one of: --allow-address, --no-network");
  }

  @Test
  void warnsOfUserDataWithoutAHeader() throws IOException {
    checkIn("tiny", diskThatPrints(""));
    Path file = home.resolve("user-data");
    String[] run = {"run", "tiny", "--dry-run", "--user-data", file.toString()};
    for (String text : List.of("packages: [git]\n", "# cloud-config\n", "")) {
      Files.writeString(file, text);
      assertThat(Run.at(home, run).err()).as(text).contains("cloud-init will ignore");
    }
    for (String text : List.of("\n#cloud-config\r\n", "\ufeff#!/bin/sh\n", "MIME-Version: 1.0\n")) {
      Files.writeString(file, text);
      assertThat(Run.at(home, run).err()).as(text).isEmpty();
    }
    Files.writeString(file, "#cloud-config\n", StandardCharsets.UTF_16);
    assertThat(Run.at(home, run).err()).isEmpty();
  }

  @Test
  void sharesDirectoriesReadOnlyByDefault() throws IOException {
    checkIn("tiny", diskThatPrints(""));
    Path shared = Files.createDirectory(home.resolve("a,readonly=off"));
    assertThat(Run.good(home, "run", "tiny", "-n", "--mount", shared + ":/src").text())
        .contains("readonly=on,path=" + home + "/a,,readonly=off");
    assertThat(Run.good(home, "run", "tiny", "-n", "--mount", home + ":/src:rw").text())
        .contains("readonly=off,path=");
  }

  @ParameterizedTest
  @CsvSource({
    "run tiny --mount .:src, 2, invalid --mount",
    "run tiny --mount .:/src:w, 2, invalid --mount",
    "run tiny --mount missing:/src, 2, is not a directory",
    "run tiny --detach -- true, 2, intarsia exec",
    "run live/dev --rm, 2, existing live image",
    "run tiny --console --disk 512KiB, 1, cannot be smaller",
    "run live/dev --console --disk 512KiB, 1, cannot shrink",
    "exec dev, 2, specify a command",
    "exec dev ls -lR /opt, 2, put '--' before",
    "exec dev --env 1=2 -- true, 2, invalid --env",
    "shell dev --ssh-config -- true, 2, cannot be used",
    "shell dev --console-log, 1, has no console log",
    "shell dev, 1, intarsia start dev",
    "stop live/dev, 1, is not running",
    "copy a b, 2, must be in one VM",
    "copy dev:a other:b, 2, must be in one VM",
    "copy tiny@1:/a b, 2, intarsia extract"
  })
  void explainsInvalidCommands(String words, int status, String message) throws IOException {
    checkIn("tiny", diskThatPrints(""));
    Run.good(home, "clone", "tiny", "dev");
    Run run = Run.at(home, words.split(" "));
    assertThat(run.status()).as(run.err()).isEqualTo(status);
    assertThat(run.err()).contains(message);
    assertThat(Run.json(home, "live")).hasSize(1);
  }

  @Test
  void refusesToRunACommandIfLoginIsImpossible() throws IOException {
    checkIn("tiny", diskThatPrints("tiny login: "));
    Run run = Run.at(home, "run", "tiny", "--", "true");
    assertThat(run.status()).isEqualTo(1);
    assertThat(run.err()).contains("cannot log in to tiny@1");
    assertThat(Run.json(home, "live")).isEmpty();
  }

  /** An unsupported architecture, or arm64 without UEFI, is rejected before booting. */
  @ParameterizedTest
  @CsvSource({
    "ld-linux-armhf.so.3, built for 32-bit ARM",
    "ld-musl-riscv64.so.1, built for RISC-V",
    "ld-linux-aarch64.so.1, needs UEFI"
  })
  void reportsUnknownForAnUnsupportedSystem(String linker, String reason) throws IOException {
    Path tree = home.resolve("tree");
    Files.writeString(Files.createDirectories(tree.resolve("etc")).resolve("os-release"), "ID=a");
    Files.createFile(Files.createDirectories(tree.resolve("usr/lib")).resolve(linker));
    Files.createSymbolicLink(tree.resolve("lib"), Path.of("usr/lib"));
    String disk = home.resolve("other.raw").toString();
    HostProgram.run(List.of("/sbin/mke2fs", "-q", "-d", tree.toString(), disk, "2M"));
    Run.good(home, "checkin", disk, "other");
    Run run = Run.at(home, "test-boot", "other");
    assertThat(run.status()).as(run.err()).isEqualTo(5);
    assertThat(run.text()).contains(reason);
  }

  @Test
  void reportsUnknownForABackupOfAnUnsupportedArchitecture() throws IOException {
    backUp("arm", "<domain><os><type arch='s390x'/></os></domain>", diskThatPrints("arm login: "));
    assertThat(Run.at(home, "test-boot", "arm").status()).isEqualTo(5);
  }
}
