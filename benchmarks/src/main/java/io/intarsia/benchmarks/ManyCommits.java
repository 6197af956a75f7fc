package io.intarsia.benchmarks;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.cluster.ClusterLocation;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.Principal;
import io.intarsia.live.LiveImages;
import io.intarsia.store.crypt.KeySource;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/**
 * {@code ManyCommits CLUSTER.toml COPY.raw RUN_BYTES}: each line of standard input is {@code gc},
 * or lists the runs of the live image {@code vm} to overwrite before an automatic commit. The same
 * writes go to the copy. Prints the seconds that each line took.
 */
final class ManyCommits {
  private final BufferedReader lines =
      new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
  private final SplittableRandom random = new SplittableRandom(1);
  private final RandomAccessFile copy;
  private final byte[] run;

  private ManyCommits(RandomAccessFile copy, int runBytes) {
    this.copy = copy;
    this.run = new byte[runBytes];
  }

  public static void main(String[] arguments) throws IOException {
    ClusterSettings settings =
        ClusterSettings.read(Path.of(arguments[0]), System.getenv(), System.err::println);
    try (ClusterLocation cluster = new ClusterLocation(settings);
        RandomAccessFile copy = new RandomAccessFile(arguments[1], "rw")) {
      ManyCommits commits = new ManyCommits(copy, Integer.parseInt(arguments[2]));
      // gc runs between sessions, since it would have to wait a minute for their renewal.
      while (commits.runUntilGc(cluster)) {
        long start = System.nanoTime();
        try (Library library = open(cluster)) {
          library.gc(false, Progress.none());
        }
        printSeconds(start);
      }
    }
  }

  private static Library open(ClusterLocation cluster) throws IOException {
    return Libraries.open(cluster, KeySource.NONE, Principal.ofProcess());
  }

  private static void printSeconds(long startNanos) {
    System.out.println((System.nanoTime() - startNanos) / 1e9);
  }

  /** Returns false at the end of the input. */
  private boolean runUntilGc(ClusterLocation cluster) throws IOException {
    try (Library library = open(cluster);
        LiveImages images = new LiveImages(library);
        WritableDisk disk = images.open("vm")) {
      String line = lines.readLine();
      for (; line != null && !line.equals("gc"); line = lines.readLine()) {
        for (String number : line.split(" ", -1)) {
          write(disk, Long.parseLong(number) * run.length);
        }
        long start = System.nanoTime();
        images.commitPrivately(List.of("vm"));
        printSeconds(start);
      }
      return line != null;
    }
  }

  private void write(WritableDisk disk, long offset) throws IOException {
    random.nextBytes(run);
    disk.write(offset, run, 0, run.length);
    copy.seek(offset);
    copy.write(run);
  }
}
