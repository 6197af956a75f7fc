package io.intarsia.backup.restore;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.take.EncryptedScratch;
import io.intarsia.backup.take.TransientDomain;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.ByteSource;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.nbd.RemoteDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Writes a stored disk to a qcow2 file that a libvirt secret encrypts. libvirt reveals a private
 * secret only to QEMU, so a paused domain makes the file, from a scratch file with a random key. No
 * plain text reaches the host's disks.
 *
 * @param domain the restored VM's definition
 */
record EncryptedCopy(Virsh virsh, Xml domain, Progress progress) {
  private static final int WINDOW_BYTES = 1 << 20;

  /** Keeps each flush well below the NBD client's timeout. */
  private static final int WINDOWS_PER_FLUSH = 256;

  void write(ByteSource stored, Path file, Xml encryption) throws IOException {
    Vm vm = new Vm(domain.text("uuid"), domain.text("name"));
    EncryptedScratch key = new EncryptedScratch(virsh, vm);
    try (Undo cleanUp = new Undo(progress::note)) {
      Path scratch = cleanUp.createFile(file.resolveSibling("." + vm.uuid() + ".scratch"));
      key.format(scratch, stored.size());
      Path directory = Files.createTempDirectory("intarsia-restore");
      cleanUp.add(directory.toString(), () -> Files.delete(directory));
      Path socket = directory.resolve("nbd");
      cleanUp.add(socket.toString(), () -> Files.deleteIfExists(socket));
      progress.begin("restoring " + file, -1);
      new ServedImage(new HostImage(scratch, "qcow2"), socket)
          .writeEncrypted(key.key(), disk -> fill(disk, stored));
      progress.end();

      cleanUp.add("the scratch file's secret", key::undefineSecret);
      key.defineSecret();
      Xml disk = Xml.create("disk").set("type", "file").set("device", "disk");
      disk.add("driver").set("name", "qemu").set("type", "qcow2");
      disk.add("target").set("dev", "vda");
      key.describe(disk.add("source").set("file", scratch.toString()));
      try (var _ = TransientDomain.writing(virsh, vm, domain, disk)) {
        String uuid = TransientDomain.of(vm).uuid();
        progress.begin("encrypting " + file, -1);
        String failure = new DiskMove(virsh, uuid, progress).copyEncrypted("vda", file, encryption);
        progress.end();
        if (failure != null) {
          throw new LibraryException(
              "cannot encrypt %s (%s); check the value of its libvirt secret, or %s"
                  .formatted(file, failure, EncryptedDisks.REMEDY));
        }
        virsh.run("destroy", uuid, "--graceful"); // the VM can start only once the file is closed
      }
    }
  }

  private boolean fill(RemoteDisk disk, ByteSource stored) throws IOException {
    long done = 0;
    int windows = 0;
    for (long at; done < stored.size() && (at = stored.nextData(done)) < stored.size(); ) {
      long start = at - at % WINDOW_BYTES;
      byte[] data = stored.read(start, (int) Math.min(WINDOW_BYTES, stored.size() - start));
      disk.write(start, data);
      if (++windows % WINDOWS_PER_FLUSH == 0) {
        disk.flush();
      }
      progress.advance(data.length);
      done = start + data.length;
    }
    disk.flush();
    return true;
  }
}
