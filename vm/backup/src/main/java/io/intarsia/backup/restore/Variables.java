package io.intarsia.backup.restore;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.take.Firmware;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;

/**
 * The UEFI variables in a backup.
 *
 * @param size in bytes, uncompressed; 0 if there are none
 */
record Variables(StoredMachine machine, long size) {
  /** Twice the flash memory of QEMU's ARM machines, which have the largest. */
  private static final int MAX_BYTES = 128 << 20;

  static Variables of(StoredMachine machine) throws IOException {
    try (InputStream in = machine.openVariables()) {
      long size = in == null ? 0 : in.skip(MAX_BYTES + 1L);
      if (size > MAX_BYTES) {
        throw new LibraryException("the stored UEFI variables exceed 128 MiB");
      }
      return new Variables(machine, size);
    }
  }

  /** libvirt before 9.2 omits the file from a definition if it chooses the firmware itself. */
  static boolean areUsedBy(Xml domain) {
    return domain.first("os/nvram") != null
        || (domain.get("os", "firmware").equals("efi")
            && !domain.get("os/loader", "stateless").equals("yes")
            && !domain.get("os/loader", "type").equals("rom"));
  }

  /** Overwrites the variables of an existing VM, if its firmware can use the stored ones. */
  void replace(Xml domain, Directories directories, Consumer<String> warnings) throws IOException {
    String name = Firmware.variablesFile(domain, directories);
    if (name.isEmpty()) {
      return;
    }
    Path file = Path.of(name);
    Xml stored = Xml.parse(machine.definition());
    String format = domain.get("os/nvram", "format").replace("raw", "");
    if (size == 0
        || !format.equals(stored.get("os/nvram", "format").replace("raw", ""))
        || Files.notExists(file)
        || (format.isEmpty() && Files.size(file) != size)) {
      warnings.accept(
          "the UEFI variables are left unchanged: the VM has no NVRAM file that matches the backup");
      return;
    }
    write(file);
  }

  void write(Path file) throws IOException {
    try (InputStream in = machine.openVariables();
        FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE)) {
      if (in != null) {
        in.transferTo(Channels.newOutputStream(out));
      }
      out.truncate(size).force(true); // truncating first would change the size if interrupted
    }
  }
}
