package io.intarsia.nightly.process;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.process.Programs;
import io.intarsia.nightly.process.SupervisedProcess.Kind;
import io.intarsia.remote.protocol.MalformedMessageException;
import io.intarsia.remote.protocol.Wire;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * A process in a session of its own that serves requests until its input ends. It is supervised
 * like a {@link SupervisedProcess}, but only while it works on a request.
 */
public final class WorkerProcess {
  /** Ends the session $1 at end of input, which means that this process has died. */
  private static final String WATCHDOG =
      """
      trap '' TERM; read -r _ && exit; kill -- -$1
      for _ in $(seq 60); do kill -0 $1 && sleep 1; done; kill -s KILL -- -$1
      """;

  private static final long MAX_MESSAGE_BYTES = 16 << 20;

  /** Receives the messages of a process, in another thread. */
  @FunctionalInterface
  public interface Receiver {
    /** Reads one message, and returns whether it completes the request. */
    boolean receive(String kind, Wire wire) throws IOException;
  }

  private final Process process;
  private final Process watchdog;
  private final Supervisor supervisor;
  private final Wire wire;
  private final Semaphore completed = new Semaphore(0);

  /**
   * Starts a process.
   *
   * @param name the subject of messages
   * @param environment is added to that of this process
   * @param err receives the lines of standard error
   */
  public WorkerProcess(
      String name,
      List<String> command,
      Map<String, String> environment,
      Receiver receiver,
      Consumer<String> err)
      throws IOException {
    List<String> words = new ArrayList<>(List.of("setsid"));
    words.addAll(command);
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().putAll(environment);
    process = Programs.start(builder);
    try {
      watchdog =
          Programs.start(
              new ProcessBuilder("setsid", "/bin/sh", "-c", WATCHDOG, "sh", "" + process.pid())
                  .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                  .redirectError(ProcessBuilder.Redirect.DISCARD));
    } catch (IOException e) {
      process.destroyForcibly();
      throw e;
    }
    var _ = process.onExit().thenRun(this::exited);
    wire = new Wire(process.getInputStream(), process.getOutputStream(), MAX_MESSAGE_BYTES);
    supervisor = new Supervisor(name, Kind.COMMAND, process);
    supervisor.follow(process.getErrorStream(), err);
    supervisor.follow(() -> receive(receiver));
  }

  private void exited() {
    releaseWatchdog();
    completed.release();
  }

  private synchronized void releaseWatchdog() {
    try (OutputStream in = watchdog.getOutputStream()) {
      in.write('\n');
    } catch (IOException e) {
      // It has already been released.
    }
  }

  private void receive(Receiver receiver) {
    while (true) {
      try {
        String kind = wire.next();
        if (kind == null) {
          return;
        }
        supervisor.noteProgress();
        if (receiver.receive(kind, wire)) {
          completed.release();
        }
      } catch (MalformedMessageException e) {
        DebugLog.ignored("the worker sent a malformed message", e);
        // The JVM writes here too when it crashes, or when it is asked for a thread dump.
      } catch (IOException e) {
        return; // the process has ended
      }
    }
  }

  /**
   * Sends a request, and waits until it is complete or the process has exited.
   *
   * @param timeout the longest time without progress
   * @throws IOException if the process was ended for lack of progress, or after an interruption
   */
  public void request(String kind, Record request, Duration timeout) throws IOException {
    ProcessSession session = new ProcessSession(process.toHandle());
    session.ignoreDetachedChildren();
    try {
      wire.send(kind, request);
      wire.flush();
    } catch (IOException e) {
      DebugLog.ignored("cannot send a task to the worker", e);
      // The process has exited, which ends the wait.
    }
    try {
      supervisor.await(completed::tryAcquire, session, timeout);
    } catch (IOException e) {
      supervisor.drain();
      throw e;
    }
  }

  /**
   * Ends the input, and returns the exit status once all output has been received.
   *
   * @throws IOException if the process had to be ended
   */
  public int finish(Duration timeout) throws IOException {
    try {
      process.getOutputStream().close();
    } catch (IOException e) {
      // The process has exited.
    }
    try {
      supervisor.await(process::waitFor, new ProcessSession(process.toHandle()), timeout);
      return process.exitValue();
    } finally {
      releaseWatchdog();
      supervisor.drain();
    }
  }
}
