package io.intarsia.backup.restore;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.restore.definition.DiskSource;
import io.intarsia.backup.take.EncryptedScratch;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.process.ProgramOutput;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostProgram;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Moves the disks of a running VM to new qcow2 files with libvirt's block copy. */
record DiskMove(Virsh virsh, String uuid, Progress progress) {
  /** A little longer than the NBD server waits for a mirror, so that its error comes first. */
  private static final Duration MAX_STALL = Duration.ofHours(25);

  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);

  /**
   * QEMU has at most 16 requests in flight on an NBD connection. With its default buffer, the copy
   * would take all of them, at 1 MiB each, and the guest's requests would queue behind it.
   */
  private static final int BUFFER_BYTES = 4 << 20;

  /** Returns once the VM and its persistent definition use the files. A failure deletes nothing. */
  void run(Map<String, DiskSource> files, Restored.Server server) throws IOException {
    for (Map.Entry<String, DiskSource> each : files.entrySet()) {
      Path file = ((DiskSource.File) each.getValue()).path();
      progress.begin("the VM is running; moving " + each.getKey() + " to " + file, -1);
      String failure = copy(each.getKey(), "", "--dest", file.toString(), "--format", "qcow2");
      progress.end();
      if (failure != null
          || !uses(file, "dumpxml", uuid)
          || !uses(file, "dumpxml", uuid, "--inactive")) {
        // Ctrl-C may end virsh before it interrupts this thread, and then suppresses the error.
        progress.note(
            "the VM still needs its NBD server. Finish the move as described in"
                + " docs/guides/restore.md, and then stop the server with: "
                + server.stop());
        throw new LibraryException(
            "the VM was restored, but --move-to failed for disk %s (%s)"
                .formatted(
                    each.getKey(),
                    failure == null || failure.isEmpty() ? "the copy was aborted" : failure));
      }
    }
  }

  /** Gives the moved disks their own error policies back, from the VM's next start. */
  void resetErrorPolicies(Xml stored, Set<String> targets) throws IOException {
    Xml domain = Xml.parse(virsh.run("dumpxml", "--inactive", "--security-info", uuid));
    for (Xml disk : domain.all("devices/disk")) {
      String target = disk.get("target", "dev");
      Xml driver = disk.first("driver");
      if (driver != null && targets.contains(target)) {
        driver.unset("error_policy", "rerror_policy");
        stored.all("devices/disk").stream()
            .filter(each -> each.get("target", "dev").equals(target))
            .flatMap(each -> each.all("driver").stream())
            .flatMap(each -> each.attributes().entrySet().stream())
            .filter(attribute -> attribute.getKey().endsWith("error_policy"))
            .forEach(policy -> driver.set(policy.getKey(), policy.getValue()));
      }
    }
    virsh.send(domain.toString(), "define", Virsh.DOCUMENT);
  }

  /** Moves a disk to a file with this {@code encryption}. Returns why that failed, or null. */
  @Nullable String copyEncrypted(String disk, Path file, Xml encryption) throws IOException {
    Xml destination = Xml.create("disk").set("type", "file");
    destination.add("driver").set("name", "qemu").set("type", "qcow2");
    destination.add("source").set("file", file.toString()).add(encryption);
    for (int attempt = 1; ; attempt++) {
      long startNanos = System.nanoTime();
      String failure = copy(disk, destination.toString(), "--xml", Virsh.DOCUMENT);
      if (failure == null
          || attempt == EncryptedScratch.ATTEMPTS
          || Thread.currentThread().isInterrupted()
          || System.nanoTime() - startNanos > CHECK_INTERVAL.toNanos()) {
        return failure;
      }
      DebugLog.event("the encrypted copy did not begin; attempt {}", attempt);
    }
  }

  private @Nullable String copy(String disk, String document, String... destination)
      throws IOException {
    List<String> words = new ArrayList<>(virsh.program());
    words.addAll(List.of("blockcopy", uuid, disk));
    words.addAll(List.of(destination));
    // Without --transient-job, libvirt refuses to copy the disk of a persistent VM.
    words.addAll(List.of("--transient-job", "--wait", "--pivot"));
    words.addAll(List.of("--buf-size", Integer.toString(BUFFER_BYTES)));
    Process copy = Virsh.start(words);
    try (Writer in = copy.outputWriter(StandardCharsets.UTF_8)) {
      in.write(document);
    } catch (IOException e) {
      DebugLog.ignored("virsh has already exited", e);
    }
    return await(copy, () -> position(disk), CHECK_INTERVAL);
  }

  /** Null if libvirt cannot tell, as when QEMU is blocked by a read. */
  private @Nullable String position(String disk) {
    try {
      return virsh.run("blockjob", uuid, disk, "--raw");
    } catch (IOException e) {
      DebugLog.ignored("cannot query a block copy", e);
      return null;
    }
  }

  /** Waits for the copy, also through an outage of the store. Returns why it failed, or null. */
  @Nullable String await(Process copy, Supplier<@Nullable String> positions, Duration interval)
      throws IOException {
    try {
      String before = "";
      long advancedNanos = System.nanoTime();
      boolean isReported = false;
      while (!copy.waitFor(interval)) {
        String position = positions.get();
        if (position != null && !position.equals(before)) {
          before = position;
          advancedNanos = System.nanoTime();
          isReported = false;
        } else if (System.nanoTime() - advancedNanos > MAX_STALL.toNanos()) {
          return "the copy made no progress for " + MAX_STALL.toHours() + " hours";
        } else if (!isReported) {
          isReported = true;
          progress.note(
              "the copy is making no progress; waiting for up to a day, in case the store is"
                  + " unreachable");
        }
      }
      return copy.exitValue() == 0 ? null : ProgramOutput.errors(copy).strip();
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
