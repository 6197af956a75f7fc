package io.intarsia.backup.restore.host;

import io.intarsia.backup.FlashImage;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.library.host.HostPackage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Replaces firmware that this host lacks: its paths and sizes differ between distributions. */
public final class Uefi {
  /** The change to report if the stored variables cannot be used. */
  public static final String RESET =
      "boot entries and Secure Boot keys are reset: this host has different UEFI firmware";

  private Uefi() {}

  /**
   * Changes a definition in place.
   *
   * @param supported the domain capabilities
   * @param variablesBytes the size of the stored UEFI variables; 0 if there are none
   * @return whether the firmware can use these variables
   */
  static boolean adapt(Xml domain, Xml supported, long variablesBytes, HostFindings findings) {
    Xml os = domain.first("os");
    if (os == null) {
      return true;
    }
    String loader = os.text("loader").strip();
    boolean hasVarstore = os.first("varstore") != null;
    boolean losesVarstore = hasVarstore && !supported.get("os/varstore", "supported").equals("yes");
    boolean isUefi =
        hasVarstore
            || os.get("firmware").equals("efi")
            || os.get("loader", "type").equals("pflash");
    boolean sizesMatter =
        isUefi && !hasVarstore && variablesBytes > 0 && supported.text("arch").equals("x86_64");
    if (losesVarstore) {
      os.all("varstore").forEach(Xml::remove);
    }
    if (!loader.isEmpty()
        && !Files.notExists(Path.of(loader))
        && !losesVarstore
        && (!sizesMatter || fits(variablesBytes, List.of(loader)))) {
      // Recent libvirt stores its choice beside the request; older releases refuse both together.
      os.unset("firmware").all("firmware").forEach(Xml::remove);
      return true;
    }
    if (!loader.isEmpty()) {
      requestAny(os, isUefi);
      findings
          .changes()
          .add("firmware " + loader + " is missing or incompatible: using this host's default");
    }
    if (!isUefi) {
      return true;
    }
    if (supported.all("os/enum/value").stream().noneMatch(each -> each.content().equals("efi"))) {
      HostPackage firmware =
          supported.text("arch").equals("aarch64") ? HostPackage.AAVMF : HostPackage.OVMF;
      findings.obstacles().add("this host has no UEFI firmware (" + firmware.advice() + ")");
      return true;
    }
    List<String> installed = supported.all("os/loader/value").stream().map(Xml::content).toList();
    if (!losesVarstore && (!sizesMatter || fits(variablesBytes, installed))) {
      return true;
    }
    findings.changes().add(RESET);
    return false;
  }

  /** Lets libvirt choose the firmware. */
  private static void requestAny(Xml os, boolean isUefi) {
    boolean isSecure = os.get("loader", "secure").equals("yes");
    os.all("loader").forEach(Xml::remove);
    os.all("nvram").forEach(Xml::remove);
    os.all("varstore").forEach(store -> store.unset("template"));
    if (isUefi && os.set("firmware", "efi").first("firmware") == null) {
      // With enrolled keys, a guest that did not use Secure Boot may not start.
      os.add("firmware")
          .add("feature")
          .set("name", isSecure ? "secure-boot" : "enrolled-keys")
          .set("enabled", isSecure ? "yes" : "no");
    }
  }

  /** On x86, code and variables of one build together fill a flash chip of 2 or 4 MiB. */
  private static boolean fits(long variablesBytes, List<String> loaders) {
    List<Long> codeBytes =
        loaders.stream()
            .map(path -> FlashImage.size(Path.of(path)))
            .filter(bytes -> bytes > 0)
            .toList();
    return codeBytes.isEmpty()
        || codeBytes.stream().anyMatch(bytes -> Long.bitCount(bytes + variablesBytes) == 1);
  }
}
