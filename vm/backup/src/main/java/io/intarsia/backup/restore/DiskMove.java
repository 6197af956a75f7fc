package io.intarsia.backup.restore;

import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.restore.definition.DiskSource;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostProgram;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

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
      String failure = await(Virsh.start(words), each.getKey());
      progress.end();
      if (failure != null
          || !uses(file, "dumpxml", uuid)
          || !uses(file, "dumpxml", uuid, "--inactive")) {
        // Ctrl-C may end virsh before it interrupts this thread, and then suppresses the error.
        progress.note(
            "the VM still needs its NBD server. Finish the move as described in docs/guides/restore.md, and then stop the server with: "
                + server.stop());
        throw new LibraryException(
            "the VM was restored, but --move-to failed for disk %s (%s)"
                .formatted(
                    each.getKey(),
                    failure == null || failure.isEmpty() ? "the copy was aborted" : failure));
      }
    }
  }

  /** Waits for as long as the job's position changes. Returns why it failed, or null. */
  private @Nullable String await(Process copy, String disk) throws IOException {
    try {
      String position = "";
      while (!copy.waitFor(Virsh.TIMEOUT)) {
        String before = position;
        position = virsh.run("blockjob", uuid, disk, "--raw");
        if (position.equals(before)) {
          return "the copy made no progress for " + Virsh.TIMEOUT.toMinutes() + " minutes";
        }
      }
      return copy.exitValue() == 0 ? null : copy.errorReader().readAllAsString().strip();
    } catch (LibvirtException e) {
      return e.getMessage();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "interrupted";
    } finally {
      HostProgram.kill(copy);
    }
  }

  private boolean uses(Path file, String... dump) throws IOException {
    return Xml.parse(virsh.run(dump)).all("devices/disk/source").stream()
        .anyMatch(source -> source.get("file").equals(file.toString()));
  }
}
