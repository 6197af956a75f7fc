package io.intarsia.cli;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.terminal.Streams;
import io.intarsia.library.error.MoreHeapException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Reruns the current command in a JVM with a larger heap. The default heap is small so that
 * ordinary commands use little memory; only images with millions of files need more.
 */
final class LargerHeap {
  private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");
  private static final long MEBIBYTE = 1 << 20;

  private LargerHeap() {}

  /** Allows a restart if the command line can be passed on to another process. */
  static void allow(String[] args) {
    for (String arg : args) {
      // Pipes cannot be read twice, and arguments that are not UTF-8 cannot be passed on.
      boolean pipe = arg.equals("-") || arg.startsWith("/dev/fd/") || arg.equals("/dev/stdin");
      if (pipe || arg.indexOf('\uFFFD') >= 0) {
        return;
      }
    }
    System.setProperty(MoreHeapException.ALLOWED, "true");
  }

  static int run(MoreHeapException e, Streams streams) {
    long mebibytes = e.heapBytes() / MEBIBYTE;
    streams
        .err()
        .println(
            "intarsia: the image has too many files for the default memory limit; restarting"
                + " with up to "
                + mebibytes
                + " MiB of memory");
    try {
      Process process =
          new ProcessBuilder(command(Files.readString(COMMAND_LINE), mebibytes))
              .inheritIO()
              .start();
      Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
      return process.waitFor();
    } catch (IOException failure) {
      return Failures.print(failure, streams);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return ExitStatus.FAILED;
    }
  }

  /**
   * Inserts a heap size option into a command line, just before the main class.
   *
   * @param commandLine NUL-terminated arguments
   */
  static List<String> command(String commandLine, long mebibytes) {
    List<String> command = new ArrayList<>();
    String[] words = commandLine.split("\0", -1);
    for (String word : Arrays.copyOf(words, words.length - 1)) {
      if (word.equals(Main.class.getName()) && !command.contains(word)) {
        command.add("-Xmx" + mebibytes + "m");
      }
      command.add(word);
    }
    return command;
  }
}
