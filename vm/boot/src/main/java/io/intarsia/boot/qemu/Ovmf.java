package io.intarsia.boot.qemu;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Json;
import io.intarsia.boot.machine.Machine;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** UEFI firmware that is installed on this host, with the template for its variables. */
record Ovmf(Path code, Path template, boolean secure, boolean enrolled) {
  private static final int MAX_VARIABLES_BYTES = 4 << 20;

  /** Prefers a build that fits the stored variables, then one that enforces no signatures. */
  static Ovmf find(Machine machine) throws IOException {
    boolean secure = machine.firmware() == Machine.Firmware.SECURE_UEFI;
    int storedBytes = storedVariables(machine).length;
    return installed().stream()
        .filter(each -> each.secure == secure)
        .filter(each -> Files.isReadable(each.code) && Files.isReadable(each.template))
        .min(
            Comparator.comparing((Ovmf each) -> each.template.toFile().length() != storedBytes)
                .thenComparing(Ovmf::enrolled))
        .orElseThrow(() ->
            new LibraryException(
                machine.image()
                    + " needs UEFI firmware, but none was found; install the package ovmf (Debian, Ubuntu) or"
                    + " edk2-ovmf"));
  }

  /** Reads the descriptors that QEMU specifies in docs/interop/firmware.json. */
  private static List<Ovmf> installed() throws IOException {
    List<Ovmf> found = new ArrayList<>();
    for (String place : List.of("/etc/qemu/firmware", "/usr/share/qemu/firmware")) {
      if (Files.isDirectory(Path.of(place))) {
        try (Stream<Path> files = Files.list(Path.of(place))) {
          for (Path file : files.filter(f -> f.toString().endsWith(".json")).sorted().toList()) {
            add(Json.parse(Files.readString(file)), found);
          }
        }
      }
    }
    // Debian's 2 MiB builds have no descriptors, but older VMs use their variables.
    Path debian = Path.of("/usr/share/OVMF");
    Path variables = debian.resolve("OVMF_VARS.fd");
    found.add(new Ovmf(debian.resolve("OVMF_CODE.fd"), variables, false, false));
    found.add(new Ovmf(debian.resolve("OVMF_CODE.secboot.fd"), variables, true, false));
    return found;
  }

  private static void add(Json descriptor, List<Ovmf> found) {
    List<String> features = descriptor.at("features").elements().stream().map(Json::text).toList();
    if (descriptor.text("mapping/executable/format").equals("raw")
        && descriptor.text("mapping/nvram-template/format").equals("raw")
        && descriptor.at("targets").elements().stream()
            .anyMatch(target -> target.text("architecture").equals("x86_64"))) {
      found.add(
          new Ovmf(
              Path.of(descriptor.text("mapping/executable/filename")),
              Path.of(descriptor.text("mapping/nvram-template/filename")),
              features.contains("requires-smm"),
              features.contains("enrolled-keys")));
    }
  }

  /** The initial contents of the VM's variable store. */
  byte[] variables(Machine machine, Consumer<String> notes) throws IOException {
    byte[] stored = storedVariables(machine);
    if (stored.length == Files.size(template)) {
      return stored;
    }
    if (stored.length > 0) {
      notes.accept("the stored UEFI variables do not match this host's firmware; using defaults");
    }
    return Files.readAllBytes(template);
  }

  private static byte[] storedVariables(Machine machine) throws IOException {
    StoredMachine backup = machine.backup();
    try (InputStream in = backup == null ? null : backup.openVariables()) {
      return in == null ? new byte[0] : in.readNBytes(MAX_VARIABLES_BYTES);
    }
  }
}
