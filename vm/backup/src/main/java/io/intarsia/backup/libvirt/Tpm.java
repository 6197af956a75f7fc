package io.intarsia.backup.libvirt;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A TPM that libvirt emulates with swtpm.
 *
 * @param state the file with its keys and NVRAM. swtpm replaces it atomically, so it can be read
 *     while the VM runs
 * @param secret the UUID of the libvirt secret that encrypts the file; empty for none
 */
public record Tpm(Path state, String secret) {

  /** The VM's TPM; null unless it has an emulated one with its state in libvirt's directory. */
  public static @Nullable Tpm of(Xml domain, String uuid, Directories directories) {
    for (Xml backend : domain.all("devices/tpm/backend")) {
      if (backend.get("type").equals("emulator") && backend.first("source") == null) {
        boolean isOld = backend.get("version").equals("1.2");
        String file = isOld ? "tpm1.2/tpm-00.permall" : "tpm2/tpm2-00.permall";
        return new Tpm(
            directories.tpms().resolve(uuid).resolve(file), backend.get("encryption", "secret"));
      }
    }
    return null;
  }

  /** libvirt's directory for the VM's TPM. */
  public Path directory() {
    return state.resolve("../..").normalize();
  }

  /** The name of its state in a backup, which differs between TPM 1.2 and 2.0. */
  public String attachment() {
    return String.valueOf(state.getFileName());
  }
}
