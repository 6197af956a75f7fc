package io.intarsia.cli;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.policy.BackupTask;
import io.intarsia.backup.take.BackupRequest.Tracking;
import io.intarsia.backup.take.Vm;
import io.intarsia.catalog.AcceptedGaps;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.Streams;
import io.intarsia.library.history.Retention;
import io.intarsia.nightly.JobOutput;
import io.intarsia.nightly.LocalHost;
import io.intarsia.nightly.NightlyJob;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.worker.WorkerReplies;
import io.intarsia.remote.protocol.JsonText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The part of the AOT training run for the nightly job. The worker runs in this JVM, so that it is
 * trained too, and the build's mock worker later repeats its replies to the job.
 */
final class TrainingNight {
  private static final String LAUNCHER = "intarsia.launcher";

  private TrainingNight() {}

  private static Path home() {
    return Path.of(Objects.requireNonNull(System.getenv("XDG_CONFIG_HOME")));
  }

  /** Backs up the mock VM, and saves the replies. */
  static void runWorker(Path store, Streams streams) throws IOException {
    Vm vm = Vm.all(Virsh.forDefaultUri()).getFirst();
    var task =
        new BackupTask(
            vm,
            null,
            List.of(),
            null,
            Tracking.BITMAPS,
            true,
            Long.MAX_VALUE,
            false,
            new Retention(0, 7, 4, 0),
            List.of(),
            false,
            14);
    byte[] input = JsonText.of(WorkerReplies.TASK, task).getBytes(StandardCharsets.UTF_8);
    try (OutputStream replies = Files.newOutputStream(home().resolve("replies"))) {
      Main.run(
          new String[] {"--store=" + store, "backup", "--worker"},
          new Streams(
              new ByteArrayInputStream(input),
              replies,
              streams.err(),
              false,
              false,
              streams.environment()));
    }
  }

  /** Returns the job's exit status. The command itself would leave a lock file in /run. */
  static int runJob(Path store, String mockWorker, Streams streams) throws IOException {
    Path file =
        Files.writeString(home().resolve("nightly.toml"), "verify = false\nkeep-daily = 7\n");
    Main.run(
        new String[] {"--store=" + store, "nightly", "--config=" + file, "--dry-run"}, streams);
    Map<String, String> environment = new HashMap<>(streams.environment());
    environment.keySet().removeIf(name -> name.startsWith("INTARSIA_"));
    environment.put("HOME", home().toString());
    environment.put("INTARSIA_STORE", store.toString());
    NightlySettings settings = new NightlySettings(file, null, environment);
    LocalHost host = new LocalHost(settings, new Intarsia(streams), null, AcceptedGaps.NONE);
    System.setProperty(LAUNCHER, mockWorker);
    try {
      return new NightlyJob(
              settings, host, new JobOutput(_ -> {}, streams.err()::println, (_, _) -> {}))
          .run()
          .status();
    } finally {
      System.clearProperty(LAUNCHER);
    }
  }
}
