package io.intarsia.boot.login;

import io.intarsia.boot.login.ControlServer.Reply;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveImages;
import io.intarsia.live.VmMarker;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** A VM that another process of this user has started with {@link Run}. */
public final class RunningVm {
  /** How long {@link #attach} may take to end a command after an interrupt. */
  public static final Duration INTERRUPT_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration STATE_TIMEOUT = Duration.ofSeconds(30);
  private static final int PROBE_SECONDS = 30;
  private static final Duration SYNC_TIMEOUT = Duration.ofMinutes(5);

  private final String name;
  private final Path directory;
  private final Consumer<String> notes;
  private final Duration stateTimeout;

  RunningVm(String name, Path directory, Consumer<String> notes, Duration stateTimeout) {
    this.stateTimeout = stateTimeout;
    this.name = name;
    this.directory = directory;
    this.notes = notes;
  }

  /** Finds the VM that runs on a live image. {@code notes} receives warnings. */
  public static RunningVm find(LibraryServices library, String name, Consumer<String> notes)
      throws IOException {
    Path directory = VmMarker.find(library, name);
    if (directory != null) {
      return new RunningVm(name, directory, notes, STATE_TIMEOUT);
    }
    try (LiveImages images = new LiveImages(library)) {
      LiveImage image = images.find(name);
      throw new LibraryException(
          image.running()
              ? ("cannot reach '%s' (%s): it was started by another user, or its temporary"
                      + " directory is deleted or not visible to this process")
                  .formatted(name, image.usedBy())
              : "'%s' is not running; start it with 'intarsia start %s'".formatted(name, name));
    }
  }

  /**
   * Makes the guest write its caches to a live image, if a VM runs on it. {@code notes} receives a
   * warning if that fails, as it does for the VM of another user.
   */
  public static void syncIfRunning(LibraryServices library, String name, Consumer<String> notes)
      throws IOException {
    try {
      if (!VmMarker.isRunning(library, name)) {
        return;
      }
    } catch (NotFoundException e) {
      return; // orphaned writes have no record
    }
    Path directory = VmMarker.find(library, name);
    if (directory == null || !new RunningVm(name, directory, notes, STATE_TIMEOUT).sync()) {
      notes.accept(
          "could not run 'sync' in '" + name + "', so the guest's latest writes may be missing");
    }
  }

  private boolean sync() throws IOException {
    Reply state;
    try {
      state = request(ControlServer.STATE);
    } catch (LibraryException e) {
      return false; // the VM has just ended, or does not respond
    }
    if (state.port() == 0) {
      return false;
    }
    Process sync = ssh(state).startSilently("sync", Ssh.CONNECT_SECONDS);
    try {
      return sync.waitFor(SYNC_TIMEOUT) && sync.exitValue() == 0;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    } finally {
      sync.destroy();
    }
  }

  /**
   * Runs a command or a shell on this process's standard streams, and returns its status. An
   * interrupt ends it in the guest too.
   */
  public int attach(GuestCommand command) throws IOException {
    Ssh ssh = awaitLogin();
    String id = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    String exportsFile = command.variables().isEmpty() ? null : "/run/intarsia/exports." + id;
    if (exportsFile != null) {
      ssh.writePrivately(exportsFile, command.exports());
    }
    if (command.needsTerminal()) {
      // Its terminal passes on Ctrl-C and hangups.
      AttachedSsh attached = ssh.start(command, exportsFile);
      return attached.finish(await(attached.ssh()), notes);
    }
    AttachedSsh attached = ssh.startIgnoringSignals(command.interruptibleScript(id, exportsFile));
    try {
      return attached.finish(attached.ssh().waitFor(), notes);
    } catch (InterruptedException e) {
      interrupt(ssh, id, attached.ssh());
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    } finally {
      attached.ssh().destroyForcibly();
    }
  }

  private void interrupt(Ssh ssh, String id, Process command) throws IOException {
    Process signals = ssh.startSilently(GuestCommand.interruptScript(id), PROBE_SECONDS);
    long seconds = INTERRUPT_TIMEOUT.toSeconds();
    CompletableFuture.anyOf(signals.onExit(), command.onExit())
        .completeOnTimeout(signals, seconds, TimeUnit.SECONDS)
        .join();
    if (command.isAlive() && (signals.isAlive() || signals.exitValue() != 0)) {
      notes.accept("the guest does not answer, so the command may still be running");
    }
    signals.destroy(); // the script goes on until the command's other processes have ended
  }

  /** Makes sure that the file exists which {@link SshConfig#entry} includes. */
  public void publishSshConfig(UserFiles files) throws IOException {
    if (!Files.exists(files.sshConfig())) {
      files.create();
      SshConfig.write(awaitLogin(), files);
    }
  }

  /** The operand of {@link #copy} for a path in the guest. */
  public static String inGuest(String path) {
    return Ssh.DESTINATION + ":" + path;
  }

  /** Runs scp on absolute local paths and paths {@link #inGuest}. Returns whether it succeeded. */
  public boolean copy(List<String> operands, boolean recursive, boolean quiet) throws IOException {
    HostPackage.SSH.require("scp");
    return await(awaitLogin().startCopy(operands, recursive, quiet)) == 0;
  }

  /** Returns once the VM has ended; {@code force} cuts its power instead of shutting it down. */
  public void stop(boolean force) throws IOException {
    request(ControlServer.STATE); // a suspended process would stop the VM whenever it is resumed
    String problem = request(force ? ControlServer.POWER_OFF : ControlServer.SHUT_DOWN).problem();
    if (!problem.isEmpty()) {
      throw new LibraryException(problem);
    }
  }

  /** A guest that has just been told to reboot still counts as booted, so this also probes it. */
  private Ssh awaitLogin() throws IOException {
    Reply reply = request(ControlServer.STATE);
    if (reply.problem().equals(ControlServer.BUSY)) {
      notes.accept(ControlServer.BUSY + "; waiting for it");
      reply = request(ControlServer.LOGIN);
    }
    Deadline deadline = Deadline.after(reply.timeout());
    int shellFailures = 0;
    while (reply.port() != 0 && !deadline.hasPassed()) {
      Ssh ssh = ssh(reply);
      int status = probe(ssh, deadline);
      reply = request(ControlServer.LOGIN);
      shellFailures = status == Ssh.CONNECTION_LOST ? 0 : shellFailures + 1;
      if (status == 0) {
        if (!reply.problem().isEmpty()) {
          notes.accept(reply.problem());
        }
        return ssh;
      } else if (!reply.problem().isEmpty()) {
        break;
      } else if (shellFailures == Ssh.MAX_SHELL_FAILURES) {
        throw new LibraryException("cannot log in to '" + name + "': " + Ssh.BROKEN_SHELL);
      }
    }
    throw new LibraryException(
        "cannot log in to '%s': %s"
            .formatted(
                name,
                reply.problem().isEmpty()
                    ? "the guest did not answer on SSH within " + reply.timeout().toSeconds() + " s"
                    : reply.problem()));
  }

  private static int probe(Ssh ssh, Deadline deadline) throws IOException {
    Process probe = ssh.startSilently(GuestScripts.UNLESS_STOPPING, PROBE_SECONDS);
    try {
      int status = probe.waitFor(deadline.limit()) ? probe.exitValue() : Ssh.CONNECTION_LOST;
      if (status != 0) {
        Thread.sleep(Duration.ofSeconds(1));
      }
      return status;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    } finally {
      probe.destroy();
    }
  }

  private Ssh ssh(Reply reply) {
    return new Ssh(directory, reply.port(), reply.timeout());
  }

  /** The VM's process has its own deadlines, so this waits for as long as that process responds. */
  private Reply request(int request) throws IOException {
    FutureTask<Reply> reply = new FutureTask<>(() -> exchange(request));
    Thread.ofPlatform().daemon().name("vm-request").start(reply);
    try {
      boolean responds = request != ControlServer.STATE;
      while (true) {
        try {
          return reply.get(stateTimeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
          if (!responds) {
            throw new LibraryException(
                "the process that runs '%s' is not responding; find it with 'intarsia live', and resume or kill it"
                    .formatted(name),
                e);
          }
          responds = responds(); // if it has just ended, its reply is still to be read
        }
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException known ? known : new IOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    } finally {
      reply.cancel(true);
    }
  }

  private boolean responds() throws IOException {
    try {
      request(ControlServer.STATE);
      return true;
    } catch (LibraryException e) {
      return false;
    }
  }

  private Reply exchange(int request) throws IOException {
    try (SocketChannel channel =
            SocketChannel.open(
                UnixDomainSocketAddress.of(directory.resolve(ControlServer.SOCKET)));
        DataInputStream in = new DataInputStream(Channels.newInputStream(channel))) {
      Channels.newOutputStream(channel).write(request);
      return new Reply(in.readInt(), in.readUTF(), Duration.ofSeconds(in.readLong()));
    } catch (SocketException | EOFException e) {
      throw new LibraryException("'" + name + "' is no longer running", e);
    }
  }

  private static int await(Process process) throws IOException {
    try {
      return process.waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    } finally {
      process.destroy();
    }
  }
}
