package io.intarsia.backup.restore;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.restore.definition.DiskSource;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Moves the disks of a running VM to new qcow2 files with libvirt's block copy. */
record DiskMove(Virsh virsh, String uuid, Progress progress) {

  /** Returns once the VM and its persistent definition use the files. A failure deletes nothing. */
  void run(Map<String, DiskSource> files, Restored.Server server) throws IOException {
    for (Map.Entry<String, DiskSource> each : files.entrySet()) {
      Path file = ((DiskSource.File) each.getValue()).path();
      List<String> words = new ArrayList<>(virsh.program());
      // Without --transient-job, libvirt refuses to copy the disk of a persistent VM.
      words.addAll(List.of("blockcopy", uuid, each.getKey(), "--dest", file.toString()));
      words.addAll(List.of("--format", "qcow2", "--transient-job", "--wait", "--pivot"));
      progress.begin("the VM is running; moving " + each.getKey() + " to " + file, -1);
      Process copy = Virsh.start(words);
      String errors = copy.errorReader().readAllAsString().strip();
      progress.end();
      if (copy.onExit().join().exitValue() != 0
          || !uses(file, "dumpxml", uuid)
          || !uses(file, "dumpxml", uuid, "--inactive")) {
        throw new LibraryException(
            "the VM was restored, but --move-to failed for disk %s (%s). The VM still needs its NBD server. Finish the move as described in docs/guides/restore.md, and then stop the server with: %s"
                .formatted(
                    each.getKey(),
                    errors.isEmpty() ? "the copy was aborted" : errors,
                    server.stop()));
      }
    }
  }

  private boolean uses(Path file, String... dump) throws IOException {
    return Xml.parse(virsh.run(dump)).all("devices/disk/source").stream()
        .anyMatch(source -> source.get("file").equals(file.toString()));
  }
}
