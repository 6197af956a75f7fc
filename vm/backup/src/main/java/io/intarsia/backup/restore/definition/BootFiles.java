package io.intarsia.backup.restore.definition;

import io.intarsia.backup.libvirt.Xml;
import io.intarsia.library.error.LibraryException;
import java.nio.file.Path;
import java.util.List;

/** The host files that a VM boots from: firmware, its variables, and a kernel. */
final class BootFiles {
  private static final List<String> READ_ONLY_PATHS =
      List.of("os/loader", "os/shim", "os/kernel", "os/initrd", "os/dtb", "os/acpi/table");

  private BootFiles() {}

  static void rewrite(Xml domain, Definition.Storage storage, HostAccess access)
      throws LibraryException {
    Path variables = storage.variables();
    for (String path : READ_ONLY_PATHS) {
      for (Xml file : domain.all(path)) {
        Path restored = storage.bootFiles().get(file.name());
        if (restored == null) {
          require(file.name(), file.content(), access);
        } else {
          file.setText(restored.toString());
          access.note("the " + file.name() + " was restored to " + restored);
        }
      }
    }
    for (Xml entry : domain.all("sysinfo/entry")) {
      require("firmware setting", entry.get("file"), access);
    }
    for (Xml loader : domain.all("os/loader")) {
      boolean isWritten =
          loader.get("type").equals("pflash") && !loader.get("readonly").equals("yes");
      if (isWritten && !access.allowsExclusive("writing to " + loader.content())) {
        loader.set("readonly", "yes");
      }
    }
    for (Xml store : domain.all("os/varstore")) {
      if (variables == null) {
        store.remove();
      } else {
        checkTemplate(store.set("path", variables.toString()), access);
      }
    }
    if (variables != null) {
      setVariables(domain, variables, access);
    }
  }

  private static void setVariables(Xml domain, Path variables, HostAccess access)
      throws LibraryException {
    for (Xml os : domain.all("os")) {
      if (os.first("nvram") == null && os.first("varstore") == null) {
        os.add("nvram");
      }
    }
    for (Xml nvram : domain.all("os/nvram")) {
      checkTemplate(nvram.unset("type").setText(variables.toString()), access);
    }
  }

  private static void checkTemplate(Xml store, HostAccess access) throws LibraryException {
    if (HostAccess.isMissing(store.get("template"))) {
      store.unset("template", "templateFormat");
    }
    require("UEFI variable template", store.get("template"), access);
  }

  private static void require(String what, String file, HostAccess access) throws LibraryException {
    if (file.isEmpty() || access.allowsReading(what, file)) {
      return;
    }
    throw new LibraryException(
        "the VM needs the "
            + what
            + " "
            + file
            + (HostAccess.isMissing(file)
                ? ", which is missing on this host; install the file, or edit the VM's XML and pass"
                    + " it with --definition"
                : ", which is not world-readable; use --trust to allow access to it"));
  }
}
