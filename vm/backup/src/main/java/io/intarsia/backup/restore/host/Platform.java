package io.intarsia.backup.restore.host;

import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adapts the machine type, accelerator, CPU, console and firmware to this host's own QEMU.
 *
 * @param capabilities the output of {@code virsh capabilities}
 */
public record Platform(Virsh virsh, Xml capabilities, HostFindings findings) {
  /** Unversioned machine types. Each comes before any that also matches its versioned names. */
  private static final List<String> FAMILIES =
      List.of("q35", "pc", "s390-ccw-virtio", "pseries", "virt");

  /**
   * Changes a definition in place.
   *
   * @param variablesBytes the size of the stored UEFI variables; 0 if there are none
   * @return whether the firmware can use these variables
   * @throws LibraryException if this host cannot emulate the machine at all
   */
  public boolean adapt(Xml domain, long variablesBytes) throws IOException {
    Xml arch = architecture(domain);
    for (Xml type : domain.all("os/type")) {
      adaptMachine(type, arch);
    }
    Xml supported = domainCapabilities(domain, domain.get("type"), arch);
    if (supported == null && domain.get("type").equals("kvm")) {
      supported = domainCapabilities(domain, "qemu", arch);
      if (supported != null) {
        domain.set("type", "qemu");
        findings.changes().add("KVM is not available here, so the VM uses slow emulation");
      }
    }
    if (supported == null) {
      return true;
    }
    for (Xml cpu : domain.all("cpu")) {
      adaptCpu(cpu, supported);
    }
    adaptConsoles(domain, supported);
    return Uefi.adapt(domain, supported, variablesBytes, findings);
  }

  private Xml architecture(Xml domain) throws LibraryException {
    String stored = domain.get("os/type", "arch");
    String name = stored.isEmpty() ? capabilities.text("host/cpu/arch") : stored;
    return capabilities.all("guest/arch").stream()
        .filter(arch -> arch.get("name").equals(name))
        .findFirst()
        .orElseThrow(() ->
            new LibraryException(
                "this host has no emulator for "
                    + name
                    + "; "
                    + (name.matches("x86_64|i686")
                        ? HostPackage.QEMU.advice()
                        : "install QEMU for that architecture")));
  }

  private void adaptMachine(Xml type, Xml arch) throws LibraryException {
    String stored = type.get("machine");
    List<String> known =
        arch.tree()
            .filter(element -> element.name().equals("machine"))
            .flatMap(machine -> Stream.of(machine.content(), machine.get("canonical")))
            .toList();
    if (stored.isEmpty() || known.contains(stored)) {
      return;
    }
    String family =
        FAMILIES.stream()
            .filter(name -> stored.startsWith(name + "-") || stored.startsWith("pc-" + name))
            .findFirst()
            .filter(known::contains)
            .orElseThrow(() ->
                new LibraryException(
                    "this host has no machine type compatible with '"
                        + stored
                        + "'; pick a type from 'virsh capabilities', set it in a copy of the backup's domain.xml, and pass that with --definition"));
    type.set("machine", family);
    findings.changes().add("machine type " + stored + " is not available here: using " + family);
  }

  /** Null if the host does not support the accelerator, or the driver does not report it. */
  private @Nullable Xml domainCapabilities(Xml domain, String accelerator, Xml arch)
      throws IOException {
    if (arch.all("domain").stream().noneMatch(each -> each.get("type").equals(accelerator))) {
      return null;
    }
    List<String> words = new ArrayList<>(List.of("domcapabilities"));
    words.addAll(List.of("--virttype", accelerator, "--arch", arch.get("name")));
    if (!domain.get("os/type", "machine").isEmpty()) {
      words.addAll(List.of("--machine", domain.get("os/type", "machine")));
    }
    try {
      return Xml.parse(virsh.run(words.toArray(String[]::new)));
    } catch (LibvirtException e) {
      DebugLog.ignored("cannot query the domain capabilities", e);
      return null;
    }
  }

  private void adaptCpu(Xml cpu, Xml supported) throws IOException {
    List<String> modes =
        supported.all("cpu/mode").stream()
            .filter(mode -> mode.get("supported").equals("yes"))
            .map(mode -> mode.get("name"))
            .toList();
    String mode = cpu.get("mode").isEmpty() ? "custom" : cpu.get("mode");
    boolean isCustom = mode.equals("custom");
    if (isCustom ? canRun(cpu, supported) : modes.contains(mode)) {
      return;
    }
    for (String other : List.of("host-model", "host-passthrough", "maximum")) {
      if (modes.contains(other)) {
        String stored = isCustom ? cpu.text("model") : mode;
        findings.changes().add("CPU " + stored + " is not available here: using " + other);
        cpu.unset("match", "check", "migratable").set("mode", other);
        Stream.of("model", "vendor", "feature", "cache", "maxphysaddr")
            .forEach(name -> cpu.all(name).forEach(Xml::remove));
        return;
      }
    }
  }

  /** Whether a custom CPU passes the checks that libvirt makes when the VM starts. */
  private boolean canRun(Xml cpu, Xml supported) throws IOException {
    String model = cpu.text("model");
    if (model.isEmpty() || !supported.text("arch").matches("x86_64|i686")) {
      return true; // libvirt has complete CPU data only for x86
    }
    if (supported.all("cpu/mode/model").stream().noneMatch(each -> each.content().equals(model))) {
      return false;
    }
    String accelerator = supported.text("domain");
    String check = cpu.get("check");
    if (check.equals("none") || (!check.equals("full") && !accelerator.equals("kvm"))) {
      return true;
    }
    try {
      virsh.send(
          cpu.toString(),
          "hypervisor-cpu-compare",
          Virsh.DOCUMENT,
          "--error",
          "--virttype=" + accelerator,
          "--arch=" + supported.text("arch"),
          "--machine=" + supported.text("machine"));
      return true;
    } catch (LibvirtException e) {
      return false;
    }
  }

  private void adaptConsoles(Xml domain, Xml supported) {
    List<String> types =
        supported.all("devices/graphics/enum/value").stream().map(Xml::content).toList();
    if (types.contains("spice") || !types.contains("vnc")) {
      return;
    }
    for (Xml devices : domain.all("devices")) {
      List<String> stored = devices.all("graphics").stream().map(each -> each.get("type")).toList();
      if (stored.contains("spice")) {
        devices.children().stream()
            .filter(device -> device.get("type").startsWith("spice"))
            .forEach(Xml::remove);
        if (!stored.contains("vnc")) {
          devices
              .add("graphics")
              .set("type", "vnc")
              .set("autoport", "yes")
              .set("listen", "127.0.0.1");
        }
        findings.changes().add("SPICE is not available here: the console uses VNC");
      }
    }
  }
}
