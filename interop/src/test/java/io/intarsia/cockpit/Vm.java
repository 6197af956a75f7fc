package io.intarsia.cockpit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Random;
import java.util.UUID;

/** A VM without an operating system. Raw files in the container say what its disk should hold. */
record Vm(Host host, String name, String uuid) {
  private static final String DEFINITION =
      """
      <domain type='qemu'>
        <name><![CDATA[%s]]></name><uuid>%s</uuid>
        <memory unit='MiB'>32</memory><os><type arch='x86_64'>hvm</type></os>
        <devices><disk type='file'>
          <driver name='qemu' type='qcow2'/><source file='%s'/><target dev='vda' bus='virtio'/>
        </disk></devices>
      </domain>
      """;

  static Vm define(Host host, String name, int sizeMebibytes) throws IOException {
    Vm vm =
        new Vm(
            host, name, UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString());
    byte[] content = new byte[sizeMebibytes << 20];
    new Random(name.hashCode()).nextBytes(content);
    Files.write(host.file(vm.initialContent()), content);
    Files.write(host.file(vm.writtenContent()), content);
    String disk = "/var/lib/libvirt/images/" + vm.uuid + ".qcow2";
    Files.writeString(host.file("/root/vm.xml"), DEFINITION.formatted(name, vm.uuid, disk));
    host.run(
        "qemu-img convert -f raw -O qcow2 $1 $2; virsh define /root/vm.xml",
        vm.initialContent(),
        disk);
    return vm;
  }

  static Vm find(Host host, String name) {
    return new Vm(host, name, host.run("virsh domuuid --domain \"$1\"", name));
  }

  String initialContent() {
    return "/root/" + uuid + "-initial.raw";
  }

  /** The initial content with all of the guest's writes. */
  String writtenContent() {
    return "/root/" + uuid + "-written.raw";
  }

  String virsh(String command) {
    return host.run("virsh " + command + " --domain $1", uuid);
  }

  /** Writes as the guest would, with the arguments of qemu-io's {@code write}. */
  void write(String arguments) {
    host.run(
        """
        virsh qemu-monitor-command $1 --hmp "qemu-io -d /machine/peripheral/virtio-disk0/virtio-backend \\"write $2\\""
        qemu-io -f raw -c "write $2" $3
        """,
        uuid,
        arguments,
        writtenContent());
  }

  String disk() {
    return host.run("virsh domblklist $1 | sed -n 's/^ *vda *//p'", uuid);
  }

  /** The VM must be shut off. */
  void assertDiskEquals(String rawFile) {
    host.run("qemu-img compare -f qcow2 -F raw \"$1\" \"$2\"", disk(), rawFile);
  }
}
