package io.intarsia.interop.vms;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.boot.machine.Firmwares;
import io.intarsia.boot.machine.Machine.Firmware;
import io.intarsia.boot.machine.Machines;
import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Tool;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirmwaresTest {
  private static final String PARTITIONS =
      """
      label: gpt
      start=1M, size=1M, type=21686148-6449-6E6F-744E-656564454649
      start=2M, size=2M, type=U
      start=4M, size=4M, type=L
      """;

  private static final String CONTENTS =
      """
      mkdir -p root/etc root/boot/grub; echo ID=debian >root/etc/os-release; echo old >file
      mke2fs -q -F -t ext4 -E offset=4194304 -d root disk 4M
      mkfs.vfat -C esp 2048; mmd -i esp ::EFI ::EFI/BOOT; mcopy -i esp file ::EFI/BOOT/BOOTX64.EFI
      dd if=esp of=disk bs=1M seek=2 conv=notrunc
      dd if=file of=disk conv=notrunc
      echo new >file
      """;

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          debugfs -w -R 'mkdir /etc/new' disk?offset=4194304       |
          debugfs -w -R 'mkdir /boot/grub/new' disk?offset=4194304 | UEFI
          mcopy -o -i disk@@2M file ::EFI/BOOT/BOOTX64.EFI         | UEFI
          mdel -i disk@@2M ::EFI/BOOT/BOOTX64.EFI                  | UEFI
          dd if=/dev/zero of=disk bs=440 count=1 conv=notrunc      | BIOS
          """)
  void aHybridDiskNeedsItsOtherFirmwareIfBootFilesHaveChanged(
      String change, @Nullable Firmware expected) throws IOException {
    Path disk = Images.disk(directory.resolve("disk"), "9M", PARTITIONS);
    Tool.script(directory, CONTENTS);
    Cli cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", disk, "base");
    Tool.script(directory, change);
    cli.good("checkin", disk, "base");

    try (LibraryServices library = LibraryServices.of(Libraries.open(directory.resolve("store")))) {
      var machine = Machines.of(library, new ImageReference("base", 2), null);
      assertThat(Firmwares.alsoAffected(library, machine, new ImageReference("base", 1)))
          .isEqualTo(expected);
    }
  }
}
