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
 * Runs this process's command once more in a JVM with a larger heap. The usual heap is small, so
 * that ordinary commands take little memory; only images with millions of files need more.
 */
final class LargerHeap {
  private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");
  private static final long MEBIBYTE = 1 << 20;

  private LargerHeap() {}

  /** Lets commands ask for it, where the command line can be given to another process. */
  static void allow(String[] args) {
    for (String arg : args) {
      // Pipes cannot be read twice, and what is no UTF-8 cannot be given again.
      boolean pipe = arg.equals("-") || arg.startsWith("/dev/fd/") || arg.equals("/dev/stdin");
      if (pipe || arg.indexOf('\uFFFD') >= 0) {
        return;
      }
    }
    System.setProperty(MoreHeapException.ALLOWED, "true");
  }

  /** Runs the command again and returns its exit status. */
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
      return Failures.say(failure, streams);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return ExitStatus.FAILED;
    }
  }

  /**
   * A process's command with another size of the heap, right before the name of the class.
   *
   * @param commandLine words that each end in a zero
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
