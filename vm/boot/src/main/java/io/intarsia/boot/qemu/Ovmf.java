package io.intarsia.boot.qemu;

import io.intarsia.backup.FlashImage;
import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.StoredVariables;
import io.intarsia.boot.machine.Architecture;
import io.intarsia.boot.machine.Machine;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.library.host.Json;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * UEFI firmware that is installed on this host, with the template for its variables.
 *
 * @param format of the code: {@code raw} or {@code qcow2}
 * @param secure whether it supports Secure Boot, and therefore needs SMM and the Q35 chipset
 * @param enrolled whether the template has keys, so that signatures are enforced
 */
public record Ovmf(Path code, String format, Path template, boolean secure, boolean enrolled) {
  /** Descriptors in a later directory replace those of the same name. */
  private static final List<String> DESCRIPTORS =
      List.of("usr/share/qemu/firmware", "etc/qemu/firmware");

  /** Proxmox VE has no descriptors, and Debian none for the 2 MiB builds that older VMs use. */
  private static final List<String> FALLBACK_DIRECTORIES =
      List.of(
          "usr/share/OVMF",
          "usr/share/AAVMF",
          "usr/share/pve-edk2-firmware",
          "usr/share/edk2/ovmf");

  static Ovmf find(Machine machine) throws IOException {
    StoredVariables stored = storedVariables(machine);
    Ovmf found =
        choose(installed(machine.architecture()), machine, stored == null ? 0 : stored.size());
    if (found == null) {
      throw new LibraryException(
          machine.image()
              + " needs UEFI firmware"
              + (machine.firmware() == Machine.Firmware.SECURE_UEFI ? " with Secure Boot" : "")
              + ", but none was found; "
              + provider(machine.architecture()).advice());
    }
    return found;
  }

  /**
   * Prefers a build that fits the stored variables, then one that enforces no signatures. Without
   * keys, a Secure Boot build runs any guest, and some distributions have no other.
   */
  static @Nullable Ovmf choose(List<Ovmf> installed, Machine machine, long storedBytes) {
    boolean secure = machine.firmware() == Machine.Firmware.SECURE_UEFI;
    return installed.stream()
        .filter(each -> each.secure == secure || (each.secure && !each.enrolled && machine.q35()))
        .min(
            Comparator.comparing((Ovmf each) -> FlashImage.size(each.template) != storedBytes)
                .thenComparing(each -> each.secure != secure)
                .thenComparing(Ovmf::enrolled))
        .orElse(null);
  }

  public static HostPackage provider(Architecture architecture) {
    return architecture == Architecture.X86 ? HostPackage.OVMF : HostPackage.AAVMF;
  }

  /** All builds for an architecture, in the distribution's order of preference. */
  public static List<Ovmf> installed(Architecture architecture) {
    return installed(Path.of("/"), architecture);
  }

  static List<Ovmf> installed(Path root, Architecture architecture) {
    Map<String, File> descriptors = new TreeMap<>();
    for (String location : DESCRIPTORS) {
      File[] files = root.resolve(location).toFile().listFiles((_, name) -> name.endsWith(".json"));
      for (File file : Objects.requireNonNullElse(files, new File[0])) {
        descriptors.put(file.getName(), file);
      }
    }
    List<Ovmf> found = new ArrayList<>();
    boolean x86 = architecture == Architecture.X86;
    descriptors.values().forEach(file -> add(descriptor(file), x86 ? "x86_64" : "aarch64", found));
    String prefix = x86 ? "OVMF" : "AAVMF";
    for (String location : FALLBACK_DIRECTORIES) {
      Path directory = root.resolve(location);
      for (String size : List.of("_4M", "")) {
        Path template = directory.resolve(prefix + "_VARS" + size + ".fd");
        for (String build : x86 ? List.of("", ".secboot") : List.of("")) {
          Path code = directory.resolve(prefix + "_CODE" + size + build + ".fd");
          found.add(new Ovmf(code, FlashImage.RAW, template, !build.isEmpty(), false));
        }
      }
    }
    found.removeIf(each -> !Files.isReadable(each.code) || !Files.isReadable(each.template));
    return found;
  }

  /**
   * Reads a descriptor (QEMU's docs/interop/firmware.json). An empty file masks one of the same
   * name.
   */
  private static JsonNode descriptor(File file) {
    try {
      return Json.parse(Files.readString(file.toPath()));
    } catch (IOException e) {
      DebugLog.ignored("cannot read a firmware descriptor", e);
      return MissingNode.getInstance(); // another build may still be usable
    }
  }

  private static void add(JsonNode descriptor, String architecture, List<Ovmf> found) {
    List<String> features =
        descriptor.path("features").valueStream().map(each -> each.asString("")).toList();
    Set<String> formats = Set.of(FlashImage.RAW, FlashImage.QCOW2);
    String format = descriptor.at("/mapping/executable/format").asString("");
    if (formats.contains(format)
        && formats.contains(descriptor.at("/mapping/nvram-template/format").asString(""))
        && descriptor
            .path("targets")
            .valueStream()
            .anyMatch(target -> target.path("architecture").asString("").equals(architecture))) {
      found.add(
          new Ovmf(
              Path.of(descriptor.at("/mapping/executable/filename").asString("")),
              format,
              Path.of(descriptor.at("/mapping/nvram-template/filename").asString("")),
              features.contains("requires-smm"),
              features.contains("enrolled-keys")));
    }
  }

  /** Creates the VM's variable store, as a raw file. */
  void writeVariables(Machine machine, ScratchDirectory scratch, Consumer<String> notes)
      throws IOException {
    byte[] defaults = FlashImage.read(template);
    scratch.write(QemuCommand.VARIABLES, defaults);
    StoredVariables stored = storedVariables(machine);
    if (stored == null || stored.machine().variables() == null) {
      return;
    }
    if (stored.canConvertTo(FlashImage.RAW) && stored.size() == defaults.length) {
      stored.write(scratch.resolve(QemuCommand.VARIABLES), FlashImage.RAW);
    } else {
      notes.accept("the stored UEFI variables do not match this host's firmware; using defaults");
    }
  }

  private static @Nullable StoredVariables storedVariables(Machine machine) throws IOException {
    StoredMachine backup = machine.backup();
    return backup == null ? null : StoredVariables.of(backup);
  }
}
