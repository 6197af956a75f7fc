package io.intarsia.cli.command.vmbackup;

import io.intarsia.backup.DroppedRanges;
import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.policy.BackupOutcome;
import io.intarsia.backup.policy.BackupTask;
import io.intarsia.backup.take.BackupForecast;
import io.intarsia.backup.take.BackupRequest;
import io.intarsia.backup.take.BackupResult;
import io.intarsia.backup.take.OtherHost;
import io.intarsia.backup.take.Vm;
import io.intarsia.backup.take.VmHost;
import io.intarsia.bytes.MemorySource;
import io.intarsia.catalog.Gap;
import io.intarsia.cli.ProgramCommands;
import io.intarsia.cli.command.StoreLocator;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.MirrorAddress;
import io.intarsia.command.SavedTokens;
import io.intarsia.command.table.CommandType;
import io.intarsia.command.table.Commands;
import io.intarsia.command.terminal.KeyInput;
import io.intarsia.command.terminal.ProgressTicks;
import io.intarsia.command.terminal.Streams;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.backup.BackupDescription;
import io.intarsia.library.backup.DecryptedCopies;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.Principal;
import io.intarsia.nightly.JobOutput;
import io.intarsia.nightly.NightlyHost;
import io.intarsia.nightly.NightlyJob;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.worker.BackupWorker;
import io.intarsia.nightly.worker.TaskProgress;
import io.intarsia.nightly.worker.WorkerReplies;
import io.intarsia.remote.client.RemoteLibrary;
import io.intarsia.remote.client.ServerAddress;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.remote.protocol.JsonText;
import io.intarsia.remote.protocol.Wire;
import io.intarsia.store.StoreBackend;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** A host without libvirt. It runs the real job and the real commands in this process. */
public final class SimulatedHost implements VmHost {
  /** A VM's only disk, and whether it runs on this host. */
  public record Guest(byte[] disk, boolean isRunning) {}

  /** Sees each command before it runs, and may block or fail in its place. */
  @FunctionalInterface
  public interface Interceptor {
    void before(List<String> words) throws IOException;
  }

  public final Map<Vm, Guest> guests = new ConcurrentHashMap<>();

  /** The UUIDs of the guests that libvirt forgets when they stop. */
  public final List<String> transients = new CopyOnWriteArrayList<>();

  /** The UUIDs of the guests whose disk QEMU decrypts. */
  public final List<String> encrypted = new CopyOnWriteArrayList<>();

  /** The gaps of every guest's backup, unless their names are excluded. */
  public final List<Gap> gaps = new CopyOnWriteArrayList<>();

  /** Identifies the QEMU process of a guest by its UUID, if a test needs that. */
  public final Map<String, String> processes = new ConcurrentHashMap<>();

  /** The output of the latest job. */
  public final List<String> log = new CopyOnWriteArrayList<>();

  public volatile @Nullable String sharedDiskWarning;
  public volatile Interceptor interceptor = _ -> {};
  public volatile boolean isStartedByHand;

  final StoreLocator openMirrors = new StoreLocator();
  private final String name;
  private final Function<Path, StoreBackend> stores;

  /**
   * @param stores locates the stores; a wrapper can give them another clock
   */
  public SimulatedHost(String name, Function<Path, StoreBackend> stores) {
    this.name = name;
    this.stores = stores;
  }

  /** The VM of a name has the same UUID on every host. */
  public static Vm vm(String name) {
    return new Vm(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString(), name);
  }

  public NightlyJob job(NightlySettings settings) {
    log.clear();
    return new NightlyJob(
        settings, with(settings), new JobOutput(log::add, log::add, (_, _) -> {}));
  }

  public NightlyHost with(NightlySettings settings) {
    return new NightlyHost() {
      @Override
      public String name() {
        return name;
      }

      @Override
      public List<Vm> vms() {
        return SimulatedHost.this.vms();
      }

      @Override
      public List<String> transientVms() {
        return List.copyOf(transients);
      }

      @Override
      public boolean isRunning(Vm vm) {
        return Objects.requireNonNull(guests.get(vm)).isRunning();
      }

      @Override
      public boolean isStartedByHand() {
        return isStartedByHand;
      }

      @Override
      public List<String> diskTargets(Vm vm) {
        return Stream.concat(Stream.of("vda"), gaps.stream().map(Gap::name)).toList();
      }

      @Override
      public BackupForecast forecast(Vm vm, List<String> excluded) {
        return new BackupForecast(
            gapsWithout(excluded),
            encrypted.contains(vm.uuid()) ? List.of("vda") : List.of(),
            true);
      }

      @Override
      public @Nullable String sharedDisk(List<Vm> vms) {
        return sharedDiskWarning;
      }

      @Override
      public LibraryServices openStore() throws IOException {
        ServerAddress server = ServerAddress.parse(settings.get(Key.STORE));
        if (server != null) {
          return RemoteLibrary.open(new SavedTokens(settings.environment()).access(server, null));
        }
        return LocalServices.of(
            Libraries.open(
                stores.apply(Path.of(settings.get(Key.STORE))),
                new KeyInput(
                    settings.store().keyPath(),
                    Streams.silent(OutputStream.nullOutputStream(), Map.of()),
                    _ -> {}),
                Principal.ofProcess()));
      }

      @Override
      public StoreBackend openMirror(MirrorAddress mirror) throws IOException {
        Streams streams = Streams.silent(OutputStream.nullOutputStream(), settings.environment());
        Intarsia program = new Intarsia(streams, openMirrors);
        String[] words = {"nightly"};
        ProgramCommands.ALL.line(program, words).parseArgs(words);
        return openMirrors.find(mirror, program);
      }

      @Override
      public int intarsia(
          List<String> words, Duration timeout, Consumer<String> out, Consumer<String> err)
          throws IOException {
        interceptor.before(words);
        Map<String, String> environment = settings.environment();
        environment.put(ProgressTicks.VARIABLE, "1");
        return run(words, environment, out, err);
      }

      @Override
      public BackupWorker newWorker() {
        return new BackupWorker() {
          @Override
          public BackupOutcome backUp(
              BackupTask task,
              Consumer<String> out,
              Consumer<String> err,
              Consumer<TaskProgress> progress)
              throws IOException {
            interceptor.before(List.of("backup", task.vm().uuid()));
            WorkerReplies replies = new WorkerReplies(out, err, progress);
            Wire sent = work(List.of(task), settings.environment(), replies::standardError);
            for (String kind = sent.next(); kind != null; kind = sent.next()) {
              replies.receive(kind, sent);
            }
            BackupOutcome outcome = replies.outcome();
            if (outcome == null) {
              throw new LibraryException("the worker has exited");
            }
            return outcome;
          }

          @Override
          public void close() {}
        };
      }
    };
  }

  private List<Gap> gapsWithout(Collection<String> excluded) {
    return gaps.stream().filter(gap -> !excluded.contains(gap.name())).toList();
  }

  /** Gives some tasks to one worker, and returns its messages. */
  Wire work(List<BackupTask> tasks, Map<String, String> environment, Consumer<String> err)
      throws IOException {
    StringBuilder input = new StringBuilder();
    for (BackupTask task : tasks) {
      input.append(JsonText.of(WorkerReplies.TASK, task));
    }
    StringBuilder output = new StringBuilder();
    run(
        List.of("backup", "--worker"),
        environment,
        stream(input),
        line -> output.append(line).append('\n'),
        err);
    return new Wire(stream(output), OutputStream.nullOutputStream(), Long.MAX_VALUE);
  }

  private static InputStream stream(CharSequence text) {
    return new ByteArrayInputStream(text.toString().getBytes(StandardCharsets.UTF_8));
  }

  /** Runs one command, and returns its exit status. */
  public int run(
      List<String> words,
      Map<String, String> environment,
      Consumer<String> out,
      Consumer<String> err) {
    return run(words, environment, InputStream.nullInputStream(), out, err);
  }

  private int run(
      List<String> words,
      Map<String, String> environment,
      InputStream in,
      Consumer<String> out,
      Consumer<String> err) {
    ByteArrayOutputStream results = new ByteArrayOutputStream();
    ByteArrayOutputStream messages = new ByteArrayOutputStream();
    PrintStream errors = new PrintStream(messages, true, StandardCharsets.UTF_8);
    Streams streams = new Streams(in, results, errors, false, false, environment);
    String[] args = words.toArray(String[]::new);
    Commands commands =
        (type, program) ->
            type == CommandType.BACKUP
                ? new BackupCommand(program, _ -> this)
                : ProgramCommands.ALL.create(type, program);
    CommandLine line = commands.line(new Intarsia(streams, new Locator()), args);
    line.setParameterExceptionHandler((e, _) -> {
      throw new AssertionError(words.toString(), e);
    });
    line.setExecutionExceptionHandler((e, _, _) -> {
      Failure failure = Failure.of(e);
      errors.println("intarsia: " + failure.message());
      return failure.kind() == Failure.Kind.DAMAGED ? ExitStatus.DAMAGE_FOUND : ExitStatus.FAILED;
    });
    int status = line.execute(args);
    results.toString(StandardCharsets.UTF_8).lines().forEach(out);
    messages.toString(StandardCharsets.UTF_8).lines().filter(it -> !it.isEmpty()).forEach(err);
    return status;
  }

  private final class Locator implements Intarsia.Locator {
    private final StoreLocator mirrors = new StoreLocator();

    @Override
    public StoreBackend find(Path named, Intarsia program) {
      return stores.apply(named);
    }

    @Override
    public StoreBackend find(MirrorAddress mirror, Intarsia program) throws IOException {
      return mirrors.find(mirror, program);
    }

    @Override
    public void closeMirrors() {
      mirrors.closeMirrors();
    }
  }

  @Override
  public List<String> exports(Vm vm) {
    return List.of("live/" + vm.name() + "-vda");
  }

  @Override
  public String process(Vm vm) {
    return processes.getOrDefault(vm.uuid(), "");
  }

  @Override
  public String hostname() {
    return name;
  }

  @Override
  public List<Vm> vms() {
    List<Vm> all = new ArrayList<>(guests.keySet());
    all.sort(Comparator.comparing(Vm::name));
    return all;
  }

  @Override
  public Vm find(String word) throws LibraryException {
    return vms().stream()
        .filter(vm -> vm.is(word))
        .findFirst()
        .orElseThrow(() -> new LibraryException("there is no VM '" + word + "'"));
  }

  @Override
  public @Nullable BackupResult backUp(
      LibraryServices library, BackupRequest request, Progress progress) throws IOException {
    Vm vm = request.vm();
    Guest guest = guests.get(vm);
    if (guest == null) {
      throw new LibraryException("failed to get domain '" + vm.uuid() + "'");
    }
    String warning = guest.isRunning() ? null : OtherHost.warning(library, request);
    if (warning != null) {
      progress.note(warning);
      return null;
    }
    if (encrypted.contains(vm.uuid())) {
      DecryptedCopies.requireAccepted("the disk vda", library.backups());
    }
    gapsWithout(request.excluded()).forEach(request.gaps());
    var consistency =
        guest.isRunning() ? BackupDescription.Consistency.CRASH : BackupDescription.Consistency.OFF;
    StoredMachine machine =
        new StoredMachine(
            "<domain><name>%s</name><uuid>%s</uuid></domain>".formatted(vm.name(), vm.uuid()),
            "",
            List.of(new StoredMachine.Disk("vda", "disk", false, "", "", "")),
            null,
            false,
            new StoredMachine.Origin(name, consistency.key(), "none", "", "", process(vm)),
            List.of(),
            DroppedRanges.NONE);
    var disk = new GivenMachine.Disk(new MemorySource("vda", guest.disk()), 512, null);
    CheckInResult version =
        library.checkIn(
            new GivenMachine(List.of(disk), machine.files(), null),
            CheckInRequest.builder(request.image())
                .message(request.versionMessage(vm.name(), consistency))
                .build(),
            progress);
    long bytes = guest.disk().length;
    return new BackupResult(
        version,
        consistency,
        List.of(new BackupResult.Disk("vda", bytes, bytes, "simulated", 0)),
        List.of(),
        null);
  }
}
