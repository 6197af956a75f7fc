package io.intarsia.fuse.kernel;

import io.intarsia.bytes.linux.LibC;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs a user's program from a disk-serving process. The program alone receives Ctrl-C, and does
 * not inherit the server's exemption from waiting for memory.
 */
public final class ForeignProgram {
  private static final int SIGINT = 2;
  private static final Duration GRACE = Duration.ofSeconds(10);

  /** The size of the C library's {@code struct sigaction}. */
  private static final int ACTION_BYTES = 152;

  private static final int FLAGS = 136;
  private static final int SA_RESTART = 0x10000000;

  private ForeignProgram() {}

  /** Returns the exit status. Interrupting this thread kills the program and its descendants. */
  public static int run(ProcessBuilder builder) throws IOException, InterruptedException {
    return run(builder, Duration.ZERO);
  }

  /** Like {@code run}, but the processes first get SIGTERM, and some time to clean up. */
  public static int runGracefully(ProcessBuilder builder) throws IOException, InterruptedException {
    return run(builder, GRACE);
  }

  /** Undoes the launcher's changes to the environment. */
  public static void restoreEnvironment(Map<String, String> variables) {
    for (String name : List.of("LC_ALL", "LANGUAGE")) {
      String own = variables.remove("INTARSIA_USER_" + name);
      if (own != null) {
        variables.compute(name, (_, _) -> own.isEmpty() ? null : own);
      }
    }
    variables
        .keySet()
        .removeAll(Set.of("MALLOC_TRIM_THRESHOLD_", "MALLOC_MMAP_THRESHOLD_", "MALLOC_ARENA_MAX"));
  }

  private static int run(ProcessBuilder builder, Duration grace)
      throws IOException, InterruptedException {
    try (Native system = new Native()) {
      MemorySegment before = system.allocate(ACTION_BYTES);
      system.call(LibC.SIGACTION, SIGINT, noOpAction(system).address(), before.address());
      try {
        Process process = ServerProcess.startOrdinary(builder);
        try {
          return process.waitFor();
        } catch (InterruptedException e) {
          stop(process, grace);
          throw e;
        }
      } finally {
        system.call(LibC.SIGACTION, SIGINT, before.address(), 0);
      }
    }
  }

  private static void stop(Process process, Duration grace) {
    List<ProcessHandle> all =
        Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
    if (grace.isPositive()) {
      all.forEach(ProcessHandle::destroy);
      CompletableFuture.allOf(
              all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
          .completeOnTimeout(null, grace.toMillis(), TimeUnit.MILLISECONDS)
          .join();
    }
    all.forEach(ProcessHandle::destroyForcibly);
    process.onExit().join();
  }

  /** A no-op handler, because child processes inherit ignored signals but not handlers. */
  private static MemorySegment noOpAction(Native system) {
    MemorySegment action = system.allocate(ACTION_BYTES);
    action.set(ValueLayout.JAVA_LONG, 0, LibC.ABS.address().address());
    action.set(ValueLayout.JAVA_INT, FLAGS, SA_RESTART);
    return action;
  }
}
