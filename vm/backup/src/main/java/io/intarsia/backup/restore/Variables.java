package io.intarsia.backup.restore;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.library.error.LibraryException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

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

  void write(Path file) throws IOException {
    try (InputStream in = machine.openVariables();
        FileOutputStream out = new FileOutputStream(file.toFile())) {
      if (in != null) {
        in.transferTo(out);
      }
      out.getFD().sync();
    }
  }
}
