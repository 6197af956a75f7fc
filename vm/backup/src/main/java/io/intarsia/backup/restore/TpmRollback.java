package io.intarsia.backup.restore;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Tpm;
import io.intarsia.backup.libvirt.Xml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;

/** Rolls back the TPM of a stopped VM, which must not start until this has succeeded. */
record TpmRollback(StoredMachine machine, Directories directories, Consumer<String> warnings) {

  /** Overwrites the state only with one of the same TPM version and libvirt secret. */
  void run(Xml domain) throws IOException {
    Tpm tpm = Tpm.of(domain, domain.text("uuid"), directories);
    Tpm stored = Tpm.of(Xml.parse(machine.definition()), domain.text("uuid"), directories);
    byte[] state = tpm != null && tpm.equals(stored) ? machine.deviceFile(tpm.attachment()) : null;
    if (tpm != null && state != null) {
      if (Files.notExists(tpm.state())) {
        new Undo(warnings).createFile(tpm.state()); // kept: a failed rollback is run again
      }
      Files.write(
          tpm.state(),
          state,
          StandardOpenOption.TRUNCATE_EXISTING,
          StandardOpenOption.SYNC,
          LinkOption.NOFOLLOW_LINKS);
    } else if (domain.first("devices/tpm") != null) {
      warnings.accept(
          "the TPM is left unchanged, because the backup has no state that fits it; the guest may"
              + " ask for a recovery key");
    }
  }
}
