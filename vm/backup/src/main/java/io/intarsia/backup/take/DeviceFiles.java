package io.intarsia.backup.take;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Tpm;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.formats.image.Attachment;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads the state of a VM's TPM and its small CD-ROM images, such as a cloud-init seed. */
record DeviceFiles(Virsh virsh, Directories directories, Consumer<String> warnings) {
  private static final String NO_TPM = "the VM's TPM state is not backed up";

  /**
   * @param state the VM's current XML
   * @param definition the persistent XML, which omits media that are only inserted for this run
   */
  List<Attachment> read(Xml state, Xml definition) throws IOException {
    List<Attachment> files = new ArrayList<>();
    Tpm tpm = Tpm.of(state, state.text("uuid"), directories);
    if (tpm != null) {
      // swtpm's user owns the directory, so a link in it must not lead root to another file.
      boolean stored = add(files, tpm.attachment(), tpm.state(), NO_TPM, LinkOption.NOFOLLOW_LINKS);
      if (stored && !tpm.secret().isEmpty()) {
        warnings.accept(
            "the VM's TPM state is encrypted with the libvirt secret "
                + tpm.secret()
                + ", which is not backed up; keep a copy of the secret");
      }
    } else if (state.first("devices/tpm") != null) {
      warnings.accept(NO_TPM + ": libvirt does not manage it; save the guest's recovery keys");
    }
    for (Xml drive : definition.all("devices/disk")) {
      if (drive.get("device").equals("cdrom") && drive.get("driver", "type").matches("raw|")) {
        Path image = VmDisk.regularFile(virsh, drive);
        if (image != null && image.toFile().length() <= Attachment.MAX_BYTES) {
          String target = drive.get("target", "dev");
          add(files, StoredMachine.cdrom(target), image, "CD-ROM " + target + " is not backed up");
        }
      }
    }
    return files;
  }

  /** Adds a file, or warns and returns false: its loss must not prevent the backup of the disks. */
  private boolean add(
      List<Attachment> files, String name, Path file, String warning, LinkOption... links) {
    String problem = "the VM has more than " + StoredMachine.MAX_DEVICE_FILES + " device files";
    if (!Files.isRegularFile(file, links)) {
      problem = file + (Files.notExists(file) ? " does not exist" : " cannot be read");
    } else if (files.size() < StoredMachine.MAX_DEVICE_FILES) {
      try (InputStream in = Files.newInputStream(file, links)) {
        byte[] bytes = in.readNBytes(Attachment.MAX_BYTES);
        if (bytes.length > 0 && in.read() < 0) {
          return files.add(new Attachment(name, bytes));
        }
        problem = file + " is empty or larger than 1 MiB";
      } catch (IOException e) {
        problem = file + " cannot be read";
      }
    }
    warnings.accept(warning + ": " + problem);
    return false;
  }
}
