package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.library.error.LibraryException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * A process that outlives this one. It holds the lock of a VM, and undoes what a backup did to the
 * VM, however the backup ends. Its program is {@code guard.sh}.
 */
final class Guard implements AutoCloseable {
  /** The name that {@code guard.sh} knows a job of ours by. */
  static final String SOCKET = "intarsia.sock";

  /** The guard of a killed backup has ended by then. */
  private static final String LOCK_SECONDS = "15";

  private final Process process;
  private final Writer orders;
  private final BufferedReader answers;

  private Guard(Process process) {
    this.process = process;
    this.orders = process.outputWriter(StandardCharsets.UTF_8);
    this.answers = process.inputReader(StandardCharsets.UTF_8);
  }

  /**
   * Locks a VM, and ends a job that an earlier backup left.
   *
   * @param directory that libvirt keeps for the VM while it runs
   * @throws LibraryException when another backup has the VM
   */
  static Guard start(Virsh virsh, String uuid, Path directory) throws IOException {
    // With the dot, flock cannot make a file where the directory has just gone.
    String lock = directory + "/.";
    Guard guard =
        new Guard(
            Virsh.start(
                List.of(
                    "setsid",
                    "flock",
                    "-w",
                    LOCK_SECONDS,
                    lock,
                    "sh",
                    "-c",
                    script(),
                    "intarsia-guard",
                    virsh.uri(),
                    uuid,
                    directory.toString())));
    try {
      guard.endJob();
      return guard;
    } catch (IOException e) {
      guard.close();
      throw e instanceof LibvirtException
          ? e
          : new LibraryException("another backup of this VM is under way", e);
    }
  }

  private static String script() throws IOException {
    try (InputStream in = Objects.requireNonNull(Guard.class.getResourceAsStream("guard.sh"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Says whether the guest's file systems have to be thawed in the end. */
  void frozen(boolean frozen) throws IOException {
    order(frozen ? "frozen yes" : "frozen");
  }

  /** Names a checkpoint that is deleted in the end; empty for none. */
  void deleteInTheEnd(String checkpoint) throws IOException {
    order("checkpoint " + checkpoint);
  }

  /** Has the VM stopped in the end. */
  void destroyInTheEnd() throws IOException {
    order("destroy");
  }

  /** Ends the backup job, if the VM has one of ours. */
  void endJob() throws IOException {
    order("end-job");
    String answer = answers.readLine();
    if (answer == null) {
      throw new IOException("the guard of the backup has ended");
    }
    if (!answer.equals("ended")) {
      throw new LibvirtException(
          "the daemon does not end the backup job. The next backup or 'virsh domjobabort' ends it");
    }
  }

  private void order(String line) throws IOException {
    orders.write(line + "\n");
    orders.flush();
  }

  /** Waits until all is undone and the lock is free. */
  @Override
  public void close() throws IOException {
    try (orders) {
      order("orderly");
    } catch (IOException e) {
      // It has ended already.
    }
    try {
      process.waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }
}
