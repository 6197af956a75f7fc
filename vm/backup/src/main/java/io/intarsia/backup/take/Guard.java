package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.bytes.process.ProgramOutput;
import io.intarsia.library.error.LibraryException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A process running {@code guard.sh}. It holds the lock of a VM, watches the scratch space, and
 * cleans up however the backup ends, even if this process is killed or suspended.
 */
final class Guard implements AutoCloseable {
  /** The socket name by which {@code guard.sh} recognizes Intarsia's jobs. */
  static final String SOCKET = "intarsia.sock";

  /** Long enough for the guard of a killed backup to finish. */
  private static final String LOCK_SECONDS = "15";

  /** The exit status of {@code flock} if the lock is taken. */
  private static final int BUSY = 75;

  private static final String FULL = "full ";

  private final Process process;
  private final Writer commands;
  private final BufferedReader replies;
  private @Nullable String fullDirectory;

  private Guard(Process process) {
    this.process = process;
    this.commands = process.outputWriter(StandardCharsets.UTF_8);
    this.replies = ProgramOutput.lines(process);
  }

  /**
   * Locks a VM. If an earlier backup left its socket behind, this also ends its job.
   *
   * @param directory libvirt's private directory for the running VM
   * @throws LibraryException if another backup holds the lock
   */
  static Guard start(Virsh virsh, String uuid, Path directory) throws IOException {
    // A waiting flock would die of SIGTERM, and the JVM would then close the script's input.
    List<String> command = new ArrayList<>(List.of("setsid", "flock", "--no-fork"));
    // With the dot, flock cannot create a file if the directory has just been deleted.
    command.addAll(List.of("-E", "" + BUSY, "-w", LOCK_SECONDS, directory + "/."));
    command.addAll(List.of("sh", "-c", Scripts.text("guard.sh"), "intarsia-guard"));
    command.addAll(
        List.of(virsh.uri(), uuid, directory.toString(), "" + ProcessHandle.current().pid()));
    Guard guard = new Guard(Virsh.start(command));
    try {
      guard.endJob("end-leftover-job");
      return guard;
    } catch (IOException e) {
      guard.close();
      if (guard.process.exitValue() == BUSY) {
        throw new LibraryException(
            "another backup of this VM is in progress" + holders(directory), e);
      }
      throw e instanceof LibvirtException
          ? e
          : new LibraryException("cannot lock the VM for its backup: " + guard.failure(), e);
    }
  }

  /** Names the processes that have the lock's descriptor open. */
  private static String holders(Path directory) {
    List<String> pids =
        ProcessHandle.allProcesses()
            .map(each -> Long.toString(each.pid()))
            .filter(pid -> holds(pid, directory))
            .toList();
    return pids.isEmpty() ? "" : " (locked by PID " + String.join(", ", pids) + ")";
  }

  private static boolean holds(String pid, Path directory) {
    try {
      return Files.readSymbolicLink(Path.of("/proc", pid, "fd/3")).equals(directory.toRealPath());
    } catch (IOException e) {
      return false; // it has exited, or belongs to another user
    }
  }

  private String failure() throws IOException {
    String message = ProgramOutput.errors(process).strip();
    return message.isEmpty() ? "flock exited with status " + process.exitValue() : message;
  }

  /** Sets the checkpoint to delete on exit; empty for none. */
  void deleteOnExit(String checkpoint) throws IOException {
    send("checkpoint " + checkpoint);
  }

  void destroyOnExit() throws IOException {
    send("destroy");
  }

  /** Aborts the job if the free space in a directory drops below a limit. */
  void watch(Path directory, long minFreeBytes) throws IOException {
    send("watch " + minFreeBytes + " " + directory);
  }

  /** After {@link #endJob}: the directory whose lack of space aborted the job, or null. */
  @Nullable String fullDirectory() {
    return fullDirectory;
  }

  /** Ends the VM's backup job if Intarsia started it. Other tools' jobs are left alone. */
  void endJob() throws IOException {
    endJob("end-job");
  }

  private void endJob(String command) throws IOException {
    send(command);
    String reply = replies.readLine();
    for (; reply != null && reply.startsWith(FULL); reply = replies.readLine()) {
      fullDirectory = reply.substring(FULL.length());
    }
    if (reply == null) {
      throw new IOException("the backup's cleanup process exited unexpectedly");
    }
    if (!reply.equals("ended")) {
      throw new LibvirtException(
          "cannot end the backup job; run 'virsh domjobabort', or let the next backup end it");
    }
  }

  private void send(String line) throws IOException {
    commands.write(line + "\n");
    commands.flush();
  }

  /**
   * Waits until the guard has cleaned up and released the lock, even after an interrupt: systemd
   * kills what a stopped service leaves running.
   */
  @Override
  public void close() throws IOException {
    try (commands) {
      // Ctrl-C also kills virsh, so libvirt may still be starting the job.
      if (!Thread.currentThread().isInterrupted()) {
        send("orderly");
      }
    } catch (IOException e) {
      // It has already exited.
    }
    process.onExit().join();
  }
}
