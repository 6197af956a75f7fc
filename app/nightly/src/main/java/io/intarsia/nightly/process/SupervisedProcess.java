package io.intarsia.nightly.process;

import io.intarsia.bytes.process.Programs;
import io.intarsia.library.error.LibraryException;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs a command in a session of its own, without input. The session is ended if the command makes
 * no progress, if the calling thread is interrupted, or if this process dies. Progress is output,
 * or data that the session's processes transfer.
 */
public final class SupervisedProcess {
  /**
   * Only this process writes to the script's input, so end of input means that it has died, unless
   * the command has already ended.
   */
  private static final String SCRIPT =
      """
      exec 3<&0 </dev/null
      ( (trap '' TERM; read -r _ <&3; kill -0 $$ || exit; kill 0
        for _ in $(seq 60); do kill -0 $$ && sleep 1; done; kill -KILL 0) >/dev/null 2>&1 & )
      exec "$@" 3<&-
      """;

  /**
   * Copies a hook's output for as long as this process reads it, and then discards it. The JVM
   * closes a child's pipes when that child exits, which would kill a process that the hook has left
   * running at its next write. systemd sends SIGTERM to the relay too, which must outlast the hook.
   */
  private static final String RELAY = "trap 'timeout 10 cat; exit' TERM; cat; cat >/dev/null";

  /** How a command is ended. */
  public enum Kind {
    /** A command of Intarsia. It ends its own helpers, some of which must outlive it. */
    COMMAND,
    /** A user's command. All its processes get SIGTERM, and then SIGKILL. */
    HOOK,
    /** A hook that undoes another, and so may finish after an interruption. */
    CLEANUP
  }

  private final String name;
  private final Kind kind;
  private final Duration timeout;

  /**
   * @param name the subject of messages, such as {@code the pre-command}
   * @param timeout the longest time without progress
   */
  public SupervisedProcess(String name, Kind kind, Duration timeout) {
    this.name = name;
    this.kind = kind;
    this.timeout = timeout;
  }

  /**
   * Runs a shell command, and passes on each line that it prints. That includes the lines of
   * processes that it leaves running.
   *
   * @throws IOException unless it exits with status 0
   */
  public void runShell(String command, Map<String, String> environment, Consumer<String> lines)
      throws IOException {
    List<Process> pipeline =
        Programs.startPipeline(
            List.of(
                builder(List.of("/bin/sh", "-c", command), environment).redirectErrorStream(true),
                new ProcessBuilder("setsid", "/bin/sh", "-c", RELAY)
                    .directory(new File("/"))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)));
    Supervisor supervisor = new Supervisor(name, kind, pipeline.getFirst());
    supervisor.follow(pipeline.getLast().getInputStream(), lines);
    int status = await(supervisor, pipeline.getFirst());
    if (status != 0) {
      throw new LibraryException(name + " exited with status " + status);
    }
  }

  /**
   * Returns the exit status. The consumers are called by other threads.
   *
   * @param environment is added to that of this process
   * @throws InterruptedIOException if this thread was interrupted, which it remains
   * @throws LibraryException if the command was ended for lack of progress
   */
  public int run(
      List<String> command,
      Map<String, String> environment,
      Consumer<String> out,
      Consumer<String> err)
      throws IOException {
    Process process = Programs.start(builder(command, environment));
    Supervisor supervisor = new Supervisor(name, kind, process);
    supervisor.follow(process.getInputStream(), out);
    supervisor.follow(process.getErrorStream(), err);
    return await(supervisor, process);
  }

  private static ProcessBuilder builder(List<String> command, Map<String, String> environment) {
    List<String> words = new ArrayList<>(List.of("setsid", "/bin/sh", "-c", SCRIPT, "sh"));
    words.addAll(command);
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().putAll(environment);
    return builder;
  }

  private int await(Supervisor supervisor, Process process) throws IOException {
    try {
      supervisor.await(process::waitFor, new ProcessSession(process.toHandle()), timeout);
      return process.exitValue();
    } finally {
      supervisor.drain();
    }
  }
}
