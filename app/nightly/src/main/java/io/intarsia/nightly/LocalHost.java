package io.intarsia.nightly;

import io.intarsia.backup.PendingRollback;
import io.intarsia.backup.libvirt.Batch;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.take.AccessChecks;
import io.intarsia.backup.take.BackupForecast;
import io.intarsia.backup.take.SharedDisk;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.work.Budget;
import io.intarsia.catalog.AcceptedGaps;
import io.intarsia.command.Intarsia;
import io.intarsia.command.MirrorAddress;
import io.intarsia.command.terminal.ProgressTicks;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.rights.Principal;
import io.intarsia.nightly.process.Launcher;
import io.intarsia.nightly.process.SupervisedProcess;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.worker.BackupWorker;
import io.intarsia.nightly.worker.SupervisedWorker;
import io.intarsia.remote.client.ServerAddress;
import io.intarsia.store.StoreBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * This machine. Each command and each worker runs in a process of its own, so that it has its own
 * heap and can be killed if it hangs.
 *
 * @param program has the job's environment
 * @param lock null in a dry run
 */
public record LocalHost(
    NightlySettings settings, Intarsia program, @Nullable JobLock lock, AcceptedGaps acceptedGaps)
    implements NightlyHost {

  @Override
  public String name() {
    try {
      return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    } catch (IOException e) {
      return "localhost";
    }
  }

  public Virsh virsh() {
    String uri = settings.general().connect();
    if (uri == null) {
      uri = settings.environment().get("LIBVIRT_DEFAULT_URI");
    }
    return uri == null ? Virsh.forDefaultUri() : new Virsh(uri);
  }

  @Override
  public List<Vm> vms() throws IOException {
    return Vm.all(virsh());
  }

  @Override
  public List<String> transientVms() throws IOException {
    return virsh().lines("list", "--transient", "--uuid").stream().map(String::strip).toList();
  }

  @Override
  public String libvirtHostname() throws IOException {
    return virsh().run("hostname").strip();
  }

  @Override
  public boolean isRunning(Vm vm) throws IOException {
    return !virsh().lists(vm.uuid(), "--state-shutoff");
  }

  @Override
  public List<String> runningVms() throws IOException {
    return virsh().lines("list", "--uuid").stream().map(String::strip).toList();
  }

  @Override
  public Map<Vm, String> pendingRollbacks(List<Vm> vms) throws IOException {
    Batch batch = new Batch(virsh());
    var definitions = vms.stream().map(vm -> batch.add("dumpxml", vm.uuid())).toList();
    Map<Vm, String> pending = new LinkedHashMap<>();
    for (int i = 0; i < vms.size(); i++) {
      Xml rollback = PendingRollback.in(definitions.get(i).get());
      if (rollback != null) {
        pending.put(vms.get(i), rollback.get("argument"));
      }
    }
    return pending;
  }

  @Override
  public String libvirtUri() {
    return virsh().uri();
  }

  @Override
  public List<String> diskTargets(Vm vm) throws IOException {
    return vm.diskTargets(virsh());
  }

  @Override
  public BackupForecast forecast(Vm vm, List<String> excluded) throws IOException {
    return BackupForecast.of(virsh(), vm, excluded);
  }

  @Override
  public void requireDisks(Vm vm, List<String> excluded) throws IOException {
    new AccessChecks(virsh(), vm).requireDisks(excluded);
  }

  @Override
  public void requireScratchAccess(Vm vm, Path directory) throws IOException {
    new AccessChecks(virsh(), vm).requireScratch(directory);
  }

  @Override
  public @Nullable String sharedDisk(List<Vm> vms) {
    List<Vm> included = vms.stream().filter(vm -> !settings.of(vm).skip()).toList();
    return settings.store().isRemote()
        ? null
        : SharedDisk.warning(virsh(), settings.store().path(), included);
  }

  @Override
  public LibraryServices openStore() throws IOException {
    String store = settings.store().location();
    ServerAddress server = ServerAddress.parse(store);
    if (server != null) {
      return program.stores().open(server);
    }

    MirrorAddress mirror = settings.store().standIn();
    return LocalServices.of(
        Libraries.open(
            mirror != null ? openMirror(mirror) : program.stores().place(Path.of(store)),
            program.stores().keys(settings.store().keyPath()),
            Principal.ofProcess()));
  }

  @Override
  public StoreBackend openMirror(MirrorAddress mirror) throws IOException {
    return program.stores().place(mirror);
  }

  @Override
  public int intarsia(
      List<String> words, Duration timeout, Consumer<String> out, Consumer<String> err)
      throws IOException {
    return new SupervisedProcess(
            "'intarsia " + words.getFirst() + "'", SupervisedProcess.Kind.COMMAND, timeout)
        .run(command(words), environment(), out, err);
  }

  /** The launcher tunes the JVM for a backup because of the word {@code backup}. */
  @Override
  public BackupWorker newWorker() {
    Map<String, String> environment = environment();
    int jobs = settings.general().jobs();
    if (jobs > 1) {
      environment.put("INTARSIA_THREADS", "" + Math.max(1, Budget.threadLimit() / jobs));
    }
    return new SupervisedWorker(
        command(new StepCommands(settings, this).worker()),
        environment,
        settings.general().stepTimeout(),
        name());
  }

  private static List<String> command(List<String> words) {
    List<String> command = new ArrayList<>(Launcher.words());
    command.addAll(words);
    return command;
  }

  private Map<String, String> environment() {
    Map<String, String> environment = settings.environment();
    environment.put(ProgressTicks.VARIABLE, "1");
    environment.putIfAbsent("SSH_AUTH_SOCK", ""); // or a test would inherit the caller's agent
    if (!environment.containsKey("SSH_ASKPASS")) {
      // Without a terminal, ssh would try empty passwords, for which servers ban a host.
      environment.putIfAbsent("INTARSIA_SSH_COMMAND", "ssh -o BatchMode=yes");
    }
    return environment;
  }

  @Override
  public @Nullable Instant nextRun() {
    return SystemdTimer.nextRun("intarsia-backup.timer");
  }

  @Override
  public boolean isStartedByHand() {
    return SystemdTimer.isStartedByHand();
  }

  @Override
  public void setActive(List<Vm> vms) {
    if (lock != null) {
      lock.markRunning(vms);
    }
  }
}
