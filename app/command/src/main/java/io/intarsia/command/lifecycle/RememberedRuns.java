package io.intarsia.command.lifecycle;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.StoredRun;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the runs that a nightly job has recorded on this host, outside the store. Specified in
 * docs/internals/formats/nightly.md.
 *
 * @param store its location, as the job's settings give it
 */
public record RememberedRuns(Map<String, String> environment, String store, String job) {
  public static final int MAX_RUNS = 14;

  /** Where the jobs keep their state. */
  public static Path directory(Map<String, String> environment) {
    String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
    return Path.of(home, ".local/state/intarsia/nightly");
  }

  /** What stands for a store or a job in file names. */
  public static String id(String name) {
    return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
  }

  /** A job's latest run in the store, or else a later failure that only this host knows of. */
  public static NightlyRun latest(Map<String, String> environment, NightlyRun stored) {
    NightlyRun last =
        new RememberedRuns(environment, stored.setting("store"), stored.job())
            .with(stored)
            .getFirst();
    boolean isLater = last.host().equals(stored.host()) && !last.id().equals(stored.id());
    return isLater && last.state().isFailure() ? last : stored;
  }

  /**
   * The runs, newest first.
   *
   * @param stored the job's latest run in the store, which also has the steps that did not fail
   */
  public List<NightlyRun> with(@Nullable NightlyRun stored) {
    List<NightlyRun> runs = new ArrayList<>(read());
    runs.replaceAll(NightlyRun::checkedOnThisHost);
    if (stored == null) {
      return runs;
    }
    int index = runs.stream().map(NightlyRun::id).toList().indexOf(stored.id());
    if (index < 0) {
      runs.add(
          (int) runs.stream().takeWhile(run -> !run.started().isBefore(stored.started())).count(),
          stored);
    } else if (List.of(stored.state(), NightlyRun.State.KILLED).contains(runs.get(index).state())) {
      runs.remove(index);
      // A run that is still going on comes before one that it has locked out.
      runs.add(stored.state() == NightlyRun.State.RUNNING ? 0 : index, stored);
    }
    return runs.stream().limit(MAX_RUNS).toList();
  }

  /** The jobs that have run on this host, for any store. */
  public static List<String> jobs(Map<String, String> environment) throws IOException {
    if (!Files.isDirectory(directory(environment))) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory(environment))) {
      return files
          .filter(file -> file.toString().endsWith(".runs"))
          .flatMap(file -> read(file).stream())
          .map(NightlyRun::job)
          .filter(job -> !job.isEmpty())
          .distinct()
          .sorted()
          .toList();
    }
  }

  public List<NightlyRun> read() {
    return read(directory(environment).resolve(id(store) + suffix()));
  }

  private static List<NightlyRun> read(Path file) {
    try {
      List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
      return StoredRun.LIST.decode(file.toString(), lines.isEmpty() ? null : lines.getFirst());
    } catch (IOException e) {
      DebugLog.ignored("cannot read the host's record of the runs", e);
      return List.of(); // the next run replaces it
    }
  }

  public String suffix() {
    return "." + id(job) + ".runs";
  }
}
