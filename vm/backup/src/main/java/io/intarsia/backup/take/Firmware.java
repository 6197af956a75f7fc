package io.intarsia.backup.take;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.formats.image.Attachment;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** What a VM keeps outside of its disks. */
public final class Firmware {
  private Firmware() {}

  /** The compressed UEFI variables, or null. */
  static byte @Nullable [] variables(Xml definition, Directories directories, BackupScope scope)
      throws IOException {
    if (!scope.includes(StoredMachine.NVRAM)) {
      return null;
    }
    String path = variablesFile(definition, directories);
    if (!definition.get("os/nvram", "type").matches("|file")) {
      scope.fileLeftOut(
          StoredMachine.NVRAM,
          "the VM's UEFI variables are not backed up: they are not in a local file");
      return null;
    }
    // libvirt creates the file when the VM first starts.
    if (path.isEmpty() || Files.notExists(Path.of(path))) {
      return null;
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      Files.copy(Path.of(path), out);
    }
    if (bytes.size() > Attachment.MAX_BYTES) {
      scope.fileLeftOut(
          StoredMachine.NVRAM,
          "the VM's UEFI variables are not backed up: they exceed 1 MiB when compressed");
      return null;
    }
    return bytes.toByteArray();
  }

  /** The path of the UEFI variable store; empty if the VM has none. */
  public static String variablesFile(Xml definition, Directories directories) {
    if (definition.first("os/varstore") != null) {
      return definition.get("os/varstore", "path");
    }
    String source = definition.get("os/nvram/source", "file");
    String path = source.isEmpty() ? definition.text("os/nvram").strip() : source;
    if (path.isEmpty() && definition.get("os", "firmware").equals("efi")) {
      // libvirt before 9.2 names the file that it chose only while the VM runs.
      path = directories.variables().resolve(definition.text("name") + "_VARS.fd").toString();
    }
    return path;
  }
}
