package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.nightly.DryRun;
import io.intarsia.nightly.JobOutput;
import io.intarsia.nightly.NightlyJob;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.settings.SettingsDraft;
import io.intarsia.nightly.setup.JobStatus;
import io.intarsia.nightly.setup.Setup;
import io.intarsia.nightly.setup.SetupRequest;
import io.intarsia.store.StoreBackend;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A simulated host, used only through the commands that the Cockpit page runs. */
final class ManagedHost {
  final SimulatedHost libvirt;
  private final Path home;
  private final String store;
  private final Path file;
  private final Map<String, String> environment;

  ManagedHost(Path directory, String name, Function<Path, StoreBackend> stores, String toml)
      throws IOException {
    this.home = Files.createDirectory(directory.resolve(name));
    this.store = "store = '%s'\nverify = false\n".formatted(directory.resolve("store"));
    this.libvirt = new SimulatedHost(name, stores);
    this.file = Files.writeString(home.resolve("nightly.toml"), store + toml);
    this.environment = Map.of("HOME", home.toString());
  }

  NightlySettings settings() {
    return new NightlySettings(file, null, environment);
  }

  NightlyJob.Result runJob() {
    return libvirt.job(settings()).run();
  }

  /** Runs a job with another settings file. */
  void runSecondJob(String toml) throws IOException {
    Path second = Files.writeString(home.resolve("hourly.toml"), store + toml);
    libvirt.job(new NightlySettings(second, null, environment)).run();
  }

  /** The host keeps only its name and its VMs. */
  void reinstall(String toml) throws IOException {
    lose(home);
    Files.createDirectory(home);
    Files.writeString(file, store + toml);
  }

  /** Loses the host and the store, puts the settings back, and recovers from a mirror. */
  void recover(Path mirror) throws IOException {
    run("mirror", mirror.toString());
    String toml = Files.readString(file);
    lose(settings().store().path());
    reinstall("");
    Files.writeString(file, toml);
    set(List.of("recover-from=" + mirror));
    libvirt.openMirrors.closeMirrors();
    run("mirror", "--restore", mirror.toString());
    set(List.of("recover-from=", "mirror="));
    assertThat(file).content().isEqualToIgnoringNewLines(toml);
  }

  static void lose(Path directory) throws IOException {
    Files.move(directory, directory.resolveSibling("lost-" + UUID.randomUUID()));
  }

  /** Cancels the job when it is about to back up a VM. */
  NightlyJob.Result runJobUntil(String uuid) {
    Thread job = Thread.currentThread();
    libvirt.interceptor =
        words -> {
          if (words.contains(uuid)) {
            job.interrupt();
            while (!Thread.currentThread().isInterrupted()) {
              LockSupport.park();
            }
            throw new InterruptedIOException("interrupted");
          }
        };
    NightlyJob.Result result = runJob();
    libvirt.interceptor = _ -> {};
    return result;
  }

  boolean backUp(String uuid) {
    NightlySettings settings = settings();
    JobOutput output = new JobOutput(libvirt.log::add, libvirt.log::add, (_, _) -> {});
    return new NightlyJob(settings, libvirt.with(settings), output, List.of(uuid)).run().status()
        == 0;
  }

  void set(List<String> changes) throws IOException {
    SettingsDraft draft = new SettingsDraft(file, null, environment, null);
    SetupRequest request = new SetupRequest(changes, InputStream.nullInputStream());
    new Setup(draft, request, libvirt::with, libvirt.log::add).run().requireSuccess();
  }

  void run(String... words) {
    int status =
        libvirt.run(List.of(words), settings().environment(), libvirt.log::add, libvirt.log::add);
    assertThat(status).as("%s: %s", List.of(words), libvirt.log).isZero();
  }

  /** Carries out one of the status's actions. */
  void click(JsonNode action) throws IOException {
    List<String> words = action.get("arguments").valueStream().map(JsonNode::asString).toList();
    if (!words.getFirst().equals("nightly")) {
      run(words.toArray(String[]::new));
    } else if (words.contains("--dry-run")) {
      set(
          dryRun()
              .at("/inherited/ids")
              .valueStream()
              .map(id -> "replace-retention=" + id.asString())
              .toList());
    } else if (words.contains("--")) {
      assertThat(backUp(words.getLast())).as("%s", libvirt.log).isTrue();
    } else {
      assertThat(words).startsWith("nightly", "--config=" + file);
      set(words.stream().skip(2).map(word -> word.replaceFirst("^--set=", "")).toList());
    }
  }

  JsonNode status(boolean isBrief, String... vms) throws IOException {
    NightlySettings settings = settings();
    return parse(new JobStatus(settings, libvirt.with(settings), List.of(vms), isBrief).json());
  }

  JsonNode dryRun() throws IOException {
    NightlySettings settings = settings();
    return parse(new DryRun(settings, libvirt.with(settings)).json());
  }

  private static JsonNode parse(Record document) {
    return JsonMapper.shared().readTree(JsonOutput.line(document));
  }
}
