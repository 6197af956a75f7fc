package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * A paused, transient VM with the disks of one that is off, since libvirt backs up only VMs that
 * have a QEMU. No guest ever runs in it. libvirt stops it when the process that made it ends.
 */
final class StandIn implements AutoCloseable {
  private static final String PREFIX = "intarsia-backup-";
  private static final Set<String> OF_A_DISK =
      Set.of("source", "backingStore", "auth", "encryption", "readonly", "shareable");

  private final Process connection;

  private StandIn(Process connection) {
    this.connection = connection;
  }

  /** The name and UUID of a VM's stand-in. */
  static Vm of(Vm vm) {
    String name = PREFIX + vm.uuid();
    return new Vm(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString(), name);
  }

  static boolean isOne(Vm vm) {
    return vm.name().startsWith(PREFIX);
  }

  /** What it calls its disks, from 0: vda to vdz, then vdaa. */
  static String target(int number) {
    return (number < 26 ? "vd" : target(number / 26 - 1)) + (char) ('a' + number % 26);
  }

  /** Starts it. */
  static StandIn start(Virsh virsh, Vm vm, Xml definition, List<VmDisk> disks) throws IOException {
    Path file = Files.createTempFile("intarsia-stand-in", ".xml");
    List<String> words = new ArrayList<>(List.of("sh", "-c", "exec \"$@\" 2>&1", "sh"));
    words.addAll(virsh.program());
    Process connection = Virsh.start(words);
    try {
      Files.writeString(file, definition(of(vm), definition, disks).toString());
      create(connection, file);
      return new StandIn(connection);
    } catch (IOException | RuntimeException e) {
      connection.destroyForcibly();
      throw e;
    } finally {
      Files.delete(file);
    }
  }

  private static void create(Process connection, Path file) throws IOException {
    Writer in = connection.outputWriter(StandardCharsets.UTF_8);
    // virsh repeats its input, so the quotes tell the answer from it. 'uri' ends the answer's line.
    in.write("create --paused --autodestroy '" + file + "'\necho that is' 'all\nuri\n");
    in.flush();
    BufferedReader out = connection.inputReader(StandardCharsets.UTF_8);
    StringBuilder errors = new StringBuilder();
    String line = out.readLine();
    for (; line != null && !line.contains("that is all"); line = out.readLine()) {
      if (line.contains("error: ") && !line.contains(file.toString())) {
        errors.append(line, line.indexOf("error: "), line.length()).append('\n');
      }
    }
    if (line == null || !errors.isEmpty()) {
      throw new LibvirtException("the disks cannot be opened\n" + errors);
    }
  }

  private static Xml definition(Vm standIn, Xml original, List<VmDisk> disks) {
    Xml domain = Xml.create("domain").set("type", original.get("type"));
    domain.add("name").setText(standIn.name());
    domain.add("uuid").setText(standIn.uuid());
    domain.add("memory").set("unit", "MiB").setText("256");
    original.all("os/type").forEach(domain.add("os")::add);
    original.all("seclabel").forEach(domain::add);
    Xml devices = domain.add("devices");
    original.all("devices/emulator").forEach(devices::add);
    devices.add("controller").set("type", "usb").set("model", "none");
    devices.add("memballoon").set("model", "none");
    for (int i = 0; i < disks.size(); i++) {
      Xml from = disks.get(i).xml();
      Xml disk = devices.add("disk").set("type", from.get("type")).set("device", "disk");
      String format = from.get("driver", "type");
      disk.add("driver").set("name", "qemu").set("type", format.isEmpty() ? "raw" : format);
      disk.add("target").set("dev", target(i)).set("bus", "virtio");
      from.children().stream().filter(each -> OF_A_DISK.contains(each.name())).forEach(disk::add);
    }
    return domain;
  }

  @Override
  public void close() {
    connection.destroyForcibly();
  }
}
