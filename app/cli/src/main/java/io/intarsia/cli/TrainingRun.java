package io.intarsia.cli;

import io.intarsia.command.terminal.Streams;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The AOT training run. Executes the commands in a file (one per line, arguments separated by tabs)
 * in a single JVM, so that later starts find classes linked and methods profiled. Output is
 * discarded, and failures are logged but do not stop the run.
 */
public final class TrainingRun {
  /** Starts a line that names the store and the image for {@link TrainingBackup}. */
  private static final String BACKUP = "training-backup";

  /** Starts a line that names that store and the mock worker for {@link TrainingNight}. */
  private static final String NIGHT = "training-night";

  /** Starts a line that names the store and the live image for {@link TrainingVm}. */
  private static final String VM = "training-vm";

  private TrainingRun() {}

  /** Takes the path of the command file as its only argument. */
  public static void main(String[] args) throws IOException {
    Interruption.install();
    SoftHeapLimit.start(); // gets the class into the cache
    Streams own = Streams.ofProcess();
    Streams streams =
        new Streams(
            own.in(), OutputStream.nullOutputStream(), own.err(), false, false, own.environment());
    for (String line : Files.readAllLines(Path.of(args[0]))) {
      String[] words = line.split("\t", -1);
      own.err().println("trained: " + status(words, streams) + " " + line);
    }
  }

  private static String status(String[] words, Streams streams) {
    try {
      if (words[0].equals(BACKUP)) {
        TrainingBackup.run(Path.of(words[1]), Path.of(words[2]), streams);
        return "0";
      }
      if (words[0].equals(VM)) {
        TrainingVm.run(Path.of(words[1]), words[2]);
        return "0";
      }
      return Integer.toString(
          words[0].equals(NIGHT)
              ? TrainingNight.runJob(Path.of(words[1]), words[2], streams)
              : Main.run(words, streams));
    } catch (IOException e) {
      return e.toString();
    }
  }
}
