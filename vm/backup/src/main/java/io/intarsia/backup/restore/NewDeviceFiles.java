package io.intarsia.backup.restore;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Tpm;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.restore.host.HostFindings;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Creates the TPM state and the CD-ROM images of a restored VM. Only their owner can read them;
 * libvirt hands them to the users of swtpm and QEMU whenever it starts the VM.
 *
 * @param media the new CD-ROM images, by the targets of their drives
 */
record NewDeviceFiles(StoredMachine machine, @Nullable Tpm tpm, Map<String, Path> media) {

  /** Chooses the paths. None of them is taken from the definition. */
  static NewDeviceFiles of(
      StoredMachine machine,
      Xml domain,
      String uuid,
      RestoreTargets places,
      Directories directories) {

    Map<String, Path> media = new TreeMap<>();
    for (Xml drive : domain.all("devices/disk")) {
      String target = drive.get("target", "dev");
      if (drive.get("device").equals("cdrom")
          && machine.deviceFile(StoredMachine.cdrom(target)) != null) {
        media.put(target, places.newFile(target, ".iso", directories));
      }
    }
    return new NewDeviceFiles(machine, Tpm.of(domain, uuid, directories), media);
  }

  void check(Virsh virsh, HostFindings findings) throws IOException {
    if (tpm != null
        && !tpm.secret().isEmpty()
        && !virsh.run("secret-list").contains(tpm.secret())) {
      findings
          .obstacles()
          .add("the TPM secret " + tpm.secret() + " is not defined (use 'virsh secret-define')");
    }
  }

  void write(Undo undo, Consumer<String> warnings) throws IOException {
    for (Map.Entry<String, Path> each : media.entrySet()) {
      byte[] image = machine.deviceFile(StoredMachine.cdrom(each.getKey()));
      if (image != null) {
        Files.write(undo.createFile(each.getValue()), image, StandardOpenOption.SYNC);
      }
    }
    if (tpm != null) {
      writeTpm(tpm, undo, warnings);
    }
  }

  private void writeTpm(Tpm tpm, Undo undo, Consumer<String> warnings) throws IOException {
    byte[] state = machine.deviceFile(tpm.attachment());
    if (state == null) {
      warnings.accept("the TPM state is not in the backup: the guest may ask for a recovery key");
      return;
    }
    try {
      if (Files.exists(tpm.state())) {
        if (Arrays.equals(state, Files.readAllBytes(tpm.state()))) {
          return;
        }
        warnings.accept(
            "an earlier VM with the same UUID left another TPM state, which was moved to "
                + moveAside(tpm.directory(), undo));
      }
      Files.write(undo.createFile(tpm.state()), state, StandardOpenOption.SYNC);
    } catch (AccessDeniedException e) {
      throw new LibraryException(
          "only root can restore the TPM state of a VM on qemu:///system; use sudo", e);
    }
  }

  /** Moves the whole directory, because libvirt deletes it when the VM is undefined. */
  private static Path moveAside(Path directory, Undo undo) throws IOException {
    for (int n = 1; ; n++) {
      Path aside = directory.resolveSibling(directory.getFileName() + ".old-" + n);
      if (!Files.exists(aside)) {
        Files.move(directory, aside);
        undo.add(aside.toString(), () -> Files.move(aside, directory));
        return aside;
      }
    }
  }

  /** Rolls a stopped VM's TPM back, provided that its version and libvirt secret are unchanged. */
  static void replaceTpm(
      StoredMachine machine, Xml domain, Directories directories, RollbackGaps skipped)
      throws IOException {
    Tpm tpm = Tpm.of(domain, domain.text("uuid"), directories);
    Tpm stored = Tpm.of(Xml.parse(machine.definition()), domain.text("uuid"), directories);
    byte[] state = stored == null ? null : machine.deviceFile(stored.attachment());
    if (tpm != null && tpm.equals(stored) && state != null) {
      Files.deleteIfExists(tpm.state()); // the VM cannot start until the rollback is complete
      Files.write(
          new Undo(skipped.notices()).createFile(tpm.state()), state, StandardOpenOption.SYNC);
    } else if (state != null) {
      skipped.add(
          StoredMachine.TPM, "the TPM state is not restored: the VM no longer has such a TPM");
    } else if (domain.first("devices/tpm") != null) {
      skipped.notices().accept("the TPM is left unchanged: the backup has no TPM state");
    }
  }
}
