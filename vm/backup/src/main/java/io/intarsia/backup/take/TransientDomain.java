package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.process.ProgramOutput;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A paused, transient domain that opens the disks of a stopped VM, since libvirt can only back up a
 * domain that has a QEMU process. No guest runs in it. libvirt destroys it when this process exits.
 */
public final class TransientDomain implements AutoCloseable {
  private static final String PREFIX = "intarsia-backup-";
  private static final Set<String> DISK_ELEMENTS =
      Set.of("source", "backingStore", "auth", "encryption");

  private final Process connection;

  private TransientDomain(Process connection) {
    this.connection = connection;
  }

  /** The name and UUID of the transient domain for a VM. */
  public static Vm of(Vm vm) {
    String name = PREFIX + vm.uuid();
    return new Vm(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString(), name);
  }

  static boolean isOne(Vm vm) {
    return vm.name().startsWith(PREFIX);
  }

  /** The target of its disk with this index: vda to vdz, then vdaa. */
  static String target(int index) {
    return (index < 26 ? "vd" : target(index / 26 - 1)) + (char) ('a' + index % 26);
  }

  /** Starts it with one writable disk, {@code vda}. */
  public static TransientDomain writing(Virsh virsh, Vm vm, Xml definition, Xml disk)
      throws IOException {
    List<VmDisk> disks = VmDisk.of(virsh, List.of(disk));
    return start(virsh, vm, definition, disks, disks);
  }

  /**
   * Starts it.
   *
   * @param writable the disks to open for writing; the others are read-only
   */
  static TransientDomain start(
      Virsh virsh, Vm vm, Xml definition, List<VmDisk> disks, List<VmDisk> writable)
      throws IOException {
    List<String> drivers =
        Xml.parse(virsh.run("capabilities")).all("host/secmodel/model").stream()
            .map(Xml::content)
            .toList();
    Xml domain = definition(of(vm), definition, disks, writable);
    forbidRelabelling(domain, drivers);
    if (!drivers.contains("dac")) {
      return create(virsh, domain);
    }
    // The files keep their owner, so QEMU's usual user may have no access to them.
    Xml root = domain.add("seclabel").set("type", "static").set("model", "dac");
    root.set("relabel", "yes").add("label").setText("+0:+0");
    try {
      return create(virsh, domain);
    } catch (LibvirtException asRoot) {
      DebugLog.retry("cannot start the temporary domain", asRoot);
      // On NFS with root_squash it is the other way round.
      root.remove();
      definition.all("seclabel").stream()
          .filter(label -> label.get("model").equals("dac"))
          .forEach(label -> domain.add(label).set("relabel", "yes"));
      try {
        return create(virsh, domain);
      } catch (LibvirtException e) {
        throw asRoot;
      }
    }
  }

  /** Keeps libvirt from changing the owner or SELinux label of any file, and thereby its ctime. */
  private static void forbidRelabelling(Xml domain, List<String> drivers) {
    for (Xml source : domain.tree().filter(each -> each.name().equals("source")).toList()) {
      source.all("seclabel").forEach(Xml::remove);
      if (drivers.contains("dac")) {
        source.add("seclabel").set("model", "dac").set("relabel", "no");
      }
    }
    if (drivers.contains("selinux")) {
      domain.add("seclabel").set("type", "none").set("model", "selinux");
    }
  }

  private static TransientDomain create(Virsh virsh, Xml domain) throws IOException {
    Path file = Files.createTempFile("intarsia-domain", ".xml");
    List<String> words = new ArrayList<>(List.of("sh", "-c", "exec \"$@\" 2>&1", "sh"));
    words.addAll(virsh.program());
    Process connection = Virsh.start(words);
    try {
      String title = UUID.randomUUID().toString();
      domain.all("title").forEach(Xml::remove);
      domain.add("title").setText(title);
      Files.writeString(file, domain.toString());
      create(connection, file, domain.text("uuid"), title);
      return new TransientDomain(connection);
    } catch (IOException | RuntimeException e) {
      connection.destroyForcibly();
      throw e;
    } finally {
      Files.delete(file);
    }
  }

  private static void create(Process connection, Path file, String uuid, String title)
      throws IOException {
    FutureTask<Void> creation =
        new FutureTask<>(() -> {
          createInteractively(connection, file, uuid, title);
          return null;
        });
    Thread.ofPlatform().daemon().start(creation);
    try {
      creation.get(Virsh.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      throw Virsh.timedOut("create");
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  /**
   * The connection must stay open, so {@code virsh} runs interactively and has no exit status. The
   * domain has started if libvirt knows its unique title.
   */
  private static void createInteractively(Process connection, Path file, String uuid, String title)
      throws IOException {
    List<String> output =
        runInteractive(connection, "create --paused --autodestroy '" + file + "'");
    if (!runInteractive(connection, "desc --title " + uuid).toString().contains(title)) {
      StringBuilder errors = new StringBuilder("cannot open the disks\n");
      for (String line : output) {
        if (line.contains("error: ") && !line.contains(file.toString())) {
          errors.append(line, line.indexOf("error: "), line.length()).append('\n');
        }
      }
      throw new LibvirtException(errors.toString());
    }
  }

  /** The lines that virsh prints for a command, up to its exit or an end marker. */
  private static List<String> runInteractive(Process connection, String command)
      throws IOException {
    try {
      Writer in = connection.outputWriter(StandardCharsets.UTF_8);
      // virsh echoes its input; the quotes distinguish the marker from that. 'uri' ends the line.
      in.write(command + "\necho that is' 'all\nuri\n");
      in.flush();
    } catch (IOException e) {
      // It has already exited; its output says why.
    }
    BufferedReader out = ProgramOutput.lines(connection);
    List<String> lines = new ArrayList<>();
    for (String line = out.readLine();
        line != null && !line.contains("that is all");
        line = out.readLine()) {
      lines.add(line);
    }
    return lines;
  }

  static Xml definition(Vm name, Xml original, List<VmDisk> disks, List<VmDisk> writable) {
    Xml domain = Xml.create("domain").set("type", original.get("type"));
    domain.add("name").setText(name.name());
    domain.add("uuid").setText(name.uuid());
    domain.add("memory").set("unit", "MiB").setText("256");
    original.all("os/type").forEach(domain.add("os")::add);
    // The disks need a PCI bus, which the default machine has.
    domain.all("os/type").stream()
        .filter(type -> type.get("machine").matches("microvm|isapc"))
        .forEach(type -> type.unset("machine"));
    // QEMU's default CPU on arm64 is a 32-bit one, which KVM refuses. On x86 the default always
    // works, whereas the VM's own model may be one that this host lacks.
    if (!original.get("os/type", "arch").matches("x86_64|i686") && original.first("cpu") != null) {
      String mode = original.get("cpu", "mode");
      Xml cpu = domain.add("cpu").set("mode", mode.isEmpty() ? "custom" : mode);
      original.all("cpu/model").forEach(cpu::add);
    }
    Xml devices = domain.add("devices");
    original.all("devices/emulator").forEach(devices::add);
    devices.add("controller").set("type", "usb").set("model", "none");
    devices.add("memballoon").set("model", "none");
    for (int i = 0; i < disks.size(); i++) {
      VmDisk from = disks.get(i);
      Xml disk = devices.add("disk").set("type", from.xml().get("type")).set("device", "disk");
      disk.add("driver").set("name", "qemu").set("type", from.format());
      disk.add("target").set("dev", target(i)).set("bus", "virtio");
      from.xml().children().stream()
          .filter(each -> DISK_ELEMENTS.contains(each.name()))
          .forEach(disk::add);
      disk.all("source/reservations").forEach(Xml::remove);
      // libvirt would silently drop an optional disk that it cannot open.
      disk.all("source").forEach(source -> source.unset("startupPolicy"));
      if (!writable.contains(from)) {
        disk.add("readonly");
      }
    }
    return domain;
  }

  @Override
  public void close() {
    connection.destroyForcibly();
  }
}
