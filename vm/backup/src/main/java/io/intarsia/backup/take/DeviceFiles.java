package io.intarsia.backup.take;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Tpm;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.bytes.text.SizeText;
import io.intarsia.bytes.work.Budget;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.checkin.GivenMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of a VM's TPM, its small CD-ROM images, such as a cloud-init seed, and the files
 * of a direct kernel boot. The loss of one of them must not prevent the backup of the disks.
 */
record DeviceFiles(Virsh virsh, Directories directories, BackupScope scope) {
  private static final String NO_TPM = "the VM's TPM state is not backed up: ";

  /**
   * @param state the VM's current XML
   * @param definition the persistent XML, which omits media that are only inserted for this run
   */
  List<Attachment> read(Xml state, Xml definition) throws IOException {
    List<Attachment> files = new ArrayList<>();
    if (state.first("devices/tpm") != null && scope.includes(StoredMachine.TPM)) {
      addTpm(files, state);
    }
    for (Xml drive : definition.all("devices/disk")) {
      if (drive.get("device").equals("cdrom") && drive.get("driver", "type").matches("raw|")) {
        addCdrom(files, drive.get("target", "dev"), VmDisk.regularFile(virsh, drive));
      }
    }
    addBootFiles(files, definition);
    return files;
  }

  private void addTpm(List<Attachment> files, Xml state) {
    Tpm tpm = Tpm.of(state, state.text("uuid"), directories);
    if (tpm == null && state.get("devices/tpm/backend", "type").equals("passthrough")) {
      scope.notices().accept(NO_TPM + "it is in the host's TPM; save the guest's recovery keys");
    } else if (tpm == null) {
      scope.fileLeftOut(StoredMachine.TPM, NO_TPM + "libvirt does not manage it");
    } else if (state.get("id").isEmpty()
        && Files.notExists(tpm.state(), LinkOption.NOFOLLOW_LINKS)) {
      scope.notices().accept(NO_TPM + tpm.state() + " does not exist"); // until the first start
    } else {
      // swtpm's user owns the directory, so a link in it must not lead root to another file.
      String problem =
          add(
              files,
              tpm.attachment(),
              tpm.state(),
              Attachment.MAX_BYTES,
              LinkOption.NOFOLLOW_LINKS);
      if (problem != null) {
        scope.fileLeftOut(StoredMachine.TPM, NO_TPM + problem);
      } else if (!tpm.secret().isEmpty()) {
        scope
            .notices()
            .accept(
                "the VM's TPM state is encrypted with the libvirt secret "
                    + tpm.secret()
                    + ", which is not backed up; keep a copy of the secret");
      }
    }
  }

  /** A CD is not the VM's lasting data, so it is never a gap. */
  private void addCdrom(List<Attachment> files, String target, @Nullable Path image) {
    if (image != null && image.toFile().length() <= Attachment.MAX_BYTES) {
      String problem =
          files.size() < StoredMachine.MAX_DEVICE_FILES
              ? add(files, StoredMachine.cdrom(target), image, Attachment.MAX_BYTES)
              : "the VM has more than " + StoredMachine.MAX_DEVICE_FILES + " device files";
      if (problem != null) {
        scope.notices().accept("CD-ROM " + target + " is not backed up: " + problem);
      }
    }
  }

  private void addBootFiles(List<Attachment> files, Xml definition) {
    long spareBytes = Math.min(GivenMachine.MAX_BOOT_BYTES, Budget.capacity() / 2);
    for (String name : GivenMachine.BOOT_FILES) {
      String path = definition.text("os/" + name);
      if (!path.isEmpty() && scope.includes(name)) {
        String problem = add(files, name, Path.of(path), spareBytes);
        if (problem == null) {
          spareBytes -= files.getLast().bytes().length;
        } else {
          scope.fileLeftOut(name, "the VM's " + name + " is not backed up: " + problem);
        }
      }
    }
  }

  /** Adds a file, or returns why it cannot. */
  private static @Nullable String add(
      List<Attachment> files, String name, Path file, long maxBytes, LinkOption... links) {
    if (!Files.isRegularFile(file, links)) {
      return file + (Files.notExists(file) ? " does not exist" : " cannot be read");
    }
    try (SeekableByteChannel channel = Files.newByteChannel(file, links)) {
      long size = channel.size();
      if (size == 0 || size > maxBytes) {
        return file + " is empty or larger than " + SizeText.of(maxBytes);
      }
      byte[] bytes = new byte[(int) size];
      InputStream in = Channels.newInputStream(channel);
      if (in.readNBytes(bytes, 0, bytes.length) < size || in.read() >= 0) {
        return file + " was changed while it was read";
      }
      files.add(new Attachment(name, bytes));
      return null;
    } catch (IOException e) {
      return file + " cannot be read";
    }
  }
}
