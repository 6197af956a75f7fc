package io.intarsia.bytes.process;

import io.intarsia.bytes.debug.DebugLog;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The debug log's entries for child processes. */
final class ProgramLog {
  /** The programs and subcommands that are shown. Any other argument could be a secret. */
  private static final Set<String> KNOWN_WORDS =
      Set.of(
          """
          intarsia intarsia-freeze intarsia-guard intarsia-reaper intarsia-socket java
          sh env setsid flock unshare chroot id stat stty sync scp ssh ssh-keygen ssh-keyscan openssl
          mount umount fusermount3 fsfreeze losetup partx sfdisk lsblk findmnt lvm
          e2fsck resize2fs xfs_growfs btrfs ntfs-3g ntfsresize setfiles setpriv rm xargs grype trivy
          qemu-system-x86_64 qemu-system-aarch64 qemu-kvm qemu-nbd virtiofsd swtpm
          qemu-img bitmap convert create info resize
          rclone backend cat copy delete hashsum lsf lsjson move moveto purge rmdir serve
          systemctl systemd-analyze daemon-reload disable enable show start stop
          virsh autostart backup-begin blockcopy blockjob capabilities checkpoint-create
          checkpoint-delete checkpoint-list define destroy domcapabilities domid domjobabort
          domjobinfo domstats dumpxml hostname list qemu-monitor-command secret-define secret-list
          secret-set-value secret-undefine shutdown snapshot-list undefine uri vol-path
          """
              .split("\\s+"));

  private static final Map<Process, Long> START_NANOS = new LinkedHashMap<>();

  private ProgramLog() {}

  static synchronized void started(Process process, List<String> command, long startNanos) {
    DebugLog.event(
        "process {} started: {} (from {})", process.pid(), shown(command), DebugLog.callers());
    START_NANOS.put(process, startNanos);
    var _ = process.onExit().thenAccept(ProgramLog::exited);
  }

  static void notStarted(List<String> command, IOException error) {
    DebugLog.event("cannot start {} (from {}): {}", shown(command), DebugLog.callers(), error);
  }

  static synchronized void remaining() {
    for (Process process : List.copyOf(START_NANOS.keySet())) {
      if (process.isAlive()) {
        DebugLog.event("process {} is still running", process.pid());
      } else {
        exited(process);
      }
    }
  }

  private static synchronized void exited(Process process) {
    Long startNanos = START_NANOS.remove(process);
    if (startNanos != null) {
      DebugLog.event(
          "process {} exited with status {} after {}",
          process.pid(),
          process.exitValue(),
          DebugLog.since(startNanos));
    }
  }

  private static DebugLog.Name shown(List<String> command) {
    return DebugLog.name(
        command.stream()
            .map(word -> word.replaceFirst("^/\\S*(bin|libexec)/", ""))
            .map(word -> KNOWN_WORDS.contains(word) ? word : "*")
            .collect(Collectors.joining(" "))
            .replaceAll("\\*[ *]*\\*", "*"));
  }
}
