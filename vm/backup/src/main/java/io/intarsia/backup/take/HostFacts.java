package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Identifies this host and its QEMU processes. Each value is empty if it cannot be read. */
public final class HostFacts {
  private static final Pattern HOST_UUID = Pattern.compile("(?m)^\\s*host_uuid\\s*=\\s*(\\S+)");

  /** The start time's index among the fields of /proc/PID/stat that follow the command's name. */
  private static final int START_FIELD = 19;

  private HostFacts() {}

  /** libvirt's own UUID counts only if it is configured, since it may be random at each start. */
  public static String id() {
    String settings =
        read("/etc/libvirt/libvirtd.conf") + "\n" + read("/etc/libvirt/virtqemud.conf");
    Matcher configured = HOST_UUID.matcher(settings);
    return digest(read("/etc/machine-id") + (configured.find() ? configured.group(1) : ""));
  }

  /** Stays the same for exactly as long as the VM keeps running on this host. */
  static String process(Directories directories, Vm vm) {
    String pid = read(directories.pid(vm.name()).toString());
    String stat = pid.matches("[0-9]+") ? read("/proc/" + pid + "/stat") : "";
    String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
    return fields.length > START_FIELD
        ? digest(read("/proc/sys/kernel/random/boot_id") + " " + pid + " " + fields[START_FIELD])
        : "";
  }

  /** The machine ID is confidential, and a backup's readers need only compare it. */
  private static String digest(String text) {
    return text.isEmpty()
        ? ""
        : UUID.nameUUIDFromBytes(("intarsia " + text).getBytes(StandardCharsets.UTF_8)).toString();
  }

  private static String read(String file) {
    try {
      return Files.readString(Path.of(file), StandardCharsets.ISO_8859_1).strip();
    } catch (IOException e) {
      return "";
    }
  }
}
