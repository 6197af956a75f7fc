package io.intarsia.boot.login;

import io.intarsia.boot.machine.GuestFiles;
import io.intarsia.boot.machine.Machines;
import io.intarsia.boot.network.NetworkAccess;
import io.intarsia.boot.network.VmNetwork;
import io.intarsia.boot.qemu.BlockedSignals;
import io.intarsia.boot.qemu.Clones;
import io.intarsia.boot.qemu.Launch;
import io.intarsia.boot.qemu.Qemu;
import io.intarsia.boot.qemu.QemuCommand;
import io.intarsia.boot.qemu.ScratchDirectory;
import io.intarsia.boot.qemu.Shares;
import io.intarsia.boot.qemu.Shares.Share;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Boots a clone of a version or a live image, and runs the VM until it is to end. */
public final class Run {
  /** Ends, with the power cut that may follow, within the 90 seconds that systemd grants. */
  public static final Duration SIGNAL_TIMEOUT = Duration.ofSeconds(75);

  private static final int LOG_LINES = 10;
  private static final String SHUTTING_DOWN = "shutting down; press Ctrl-C to force the VM off";

  private final LibraryServices library;
  private final RunRequest request;
  private final RunPlan plan;
  private final Consumer<String> hints;
  private final Consumer<String> notes;
  private final ControlServer control;
  private final Path userDirectory;
  private final ConsoleFile consoleFile = new ConsoleFile();
  private final CountDownLatch ended = new CountDownLatch(1);
  private List<String> kept = List.of();

  /** Called once a detached VM is ready. */
  @FunctionalInterface
  public interface Detacher {
    void detach(String live) throws IOException;
  }

  /**
   * {@code hints} receives progress messages, and {@code notes} warnings.
   *
   * @param userDirectory the root of the {@link UserFiles}
   */
  public Run(
      LibraryServices library,
      RunRequest request,
      Path userDirectory,
      Consumer<String> hints,
      Consumer<String> notes)
      throws IOException {
    this.userDirectory = userDirectory;
    this.library = library;
    this.request = request;
    this.plan = RunPlan.of(library, request);
    this.hints = hints;
    this.notes = notes.andThen(consoleFile::note);
    this.control = new ControlServer(request.timeout());
  }

  public List<String> qemuCommand() throws IOException {
    List<String> command = new ArrayList<>(QemuCommand.of(plan.launch()));
    try (Shares shares = new Shares(request.shares(), plan.launch())) {
      command.addAll(shares.qemuOptions());
    }
    return command;
  }

  /** Tells the user, and the console log of a detached VM. */
  public void note(String text) {
    notes.accept(text);
  }

  /** The live images that remain, even if {@link #start} has thrown. */
  public List<String> kept() {
    return kept;
  }

  /** Runs the VM until the session ends. Returns the exit status of the command or shell. */
  public int start(Detacher detacher) throws IOException {
    checkRequirements();
    String problem = "the VM ended unexpectedly";
    try {
      int status = boot(detacher);
      problem = "";
      return status;
    } catch (IOException e) {
      IOException failure =
          control.wasPoweredOff()
              ? new LibraryException("the VM was powered off by 'intarsia stop --force'", e)
              : e;
      problem = Objects.requireNonNullElse(failure.getMessage(), problem);
      throw failure;
    } finally {
      consoleFile.note(problem.isEmpty() ? "the VM has stopped" : problem);
      control.ended(problem);
      ended.countDown();
      consoleFile.close();
    }
  }

  /**
   * Shuts the guest down, and cuts its power if that takes longer than {@link #SIGNAL_TIMEOUT}.
   * Called in another thread, while {@link #start} keeps serving the disks.
   */
  public void stopInTime() {
    control.requestStop();
    try {
      if (ended.await(SIGNAL_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    notes.accept(
        "the guest did not shut down within %d s of the signal; cutting its power, so it may lose data"
            .formatted(SIGNAL_TIMEOUT.toSeconds()));
    control.terminate();
  }

  private void checkRequirements() throws IOException {
    Launch launch = plan.launch();
    String obstacle = plan.obstacle();
    if (obstacle != null && (needsLogin() || !request.publicKeys().isEmpty())) {
      throw new LibraryException(cannotLogIn(obstacle));
    }
    if (!launch.outbound() && !request.allowed().isEmpty()) {
      throw new LibraryException("for a VM backup, --allow-address needs --network");
    }
    if (Machines.lacksBootCode(library, launch.machine())) {
      throw new LibraryException(
          "cannot boot "
              + launch.machine().image()
              + ": it has no boot loader, neither in its first sector nor on an EFI system partition");
    }
    Qemu.requireInstalled(launch.machine());
    if (obstacle == null) {
      HostPackage.SSH.require("ssh");
      HostPackage.SSH.require("ssh-keygen");
    }
  }

  /** The console cannot replace a login for a command, a script on standard input, or a mount. */
  private boolean needsLogin() throws IOException {
    return !request.console()
        && (request.command() != null
            || request.detach()
            || !request.shares().isEmpty()
            || !TerminalModes.isInputATerminal());
  }

  private int boot(Detacher detacher) throws IOException {
    Launch launch = plan.launch();
    String live = request.live();
    try (ScratchDirectory scratch = ScratchDirectory.create();
        Clones clones =
            live == null
                ? Clones.serve(library, launch.machine(), "run", request.diskBytes(), scratch)
                : Clones.serveExisting(library, live, request.diskBytes(), scratch);
        Shares shares = new Shares(request.shares(), launch);
        VmNetwork _ =
            launch.outbound()
                ? VmNetwork.open(NetworkAccess.of(request.allowed()), scratch.path())
                : null;
        BootRecords records =
            new BootRecords(UserFiles.of(userDirectory, library, name(clones)), notes)) {
      GuestFiles files = new GuestFiles(library, launch.machine().image());
      if (plan.obstacle() == null) {
        GuestAccess.prepare(launch, files, request, instanceId(clones), scratch);
        DebianSelinux.prepare(launch, files, clones, notes);
      } else if (launch.seed()) {
        scratch.writeSeed(instanceId(clones), request.userData(), "", Map.of());
      }
      shares.start(scratch);
      try (Qemu qemu = Qemu.start(launch, shares.qemuOptions(), scratch, notes)) {
        if (request.detach()) {
          records.logConsole(qemu, consoleFile);
        }
        records.proposeOptions(
            SavedOptions.of(request, launch.outbound(), instanceId(clones)), name(clones));
        control.listen(scratch, qemu, clones::setState);
        clones.markRunning(scratch);
        hints.accept(
            "booting "
                + subject()
                + (qemu.usesKvm() ? "" : " with emulation, which is slower than KVM")
                + (launch.outbound() ? "" : ", without network access"));
        if (plan.obstacle() != null || request.console()) {
          return useConsole(qemu, clones, records, plan.obstacle());
        }
        Session session = new Session(qemu, Ssh.of(qemu, scratch, request.timeout()), hints);
        records.publish(session.ssh(), scratch);
        noteShareLimits();
        GuestSetup setup =
            new GuestSetup(session, request, files.hasCloudInit(), shares, hints, notes);
        return useLogin(qemu, clones, records, setup, detacher);
      } finally {
        String problem = clones.ioError();
        if (problem != null) {
          notes.accept("the guest got an I/O error: " + problem);
        }
      }
    }
  }

  private String name(Clones clones) {
    return clones.names().get(plan.launch().machine().bootDisk());
  }

  private void noteShareLimits() throws IOException {
    List<String> writable =
        request.shares().stream().filter(Share::writable).map(Share::guest).toList();
    if (!writable.isEmpty() && !Shares.isRoot()) {
      notes.accept(
          "in the guest, only root can write to %s, and chown fails there, because the VM was not started as root"
              .formatted(String.join(" and ", writable)));
    }
  }

  /** A clone stays the same instance, unless it gets user data, which only a new one would run. */
  private String instanceId(Clones clones) throws IOException {
    if (request.instanceId() != null) {
      return request.instanceId();
    }
    String name = clones.names().getFirst();
    String id = name + "-" + library.liveRecords().find(name).id();
    if (request.live() != null && request.userData() != null) {
      id += "-" + Arrays.hashCode(request.userData());
    }
    return "intarsia-" + UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8));
  }

  private int useLogin(
      Qemu qemu, Clones clones, BootRecords records, GuestSetup setup, Detacher detacher)
      throws IOException {
    Session session = setup.session();
    String obstacle;
    try {
      obstacle = setup.awaitReady();
      if (obstacle != null && needsLogin()) {
        qemu.console().log().lastLines(LOG_LINES).forEach(line -> notes.accept("console: " + line));
        throw new LibraryException(cannotLogIn(obstacle));
      }
    } catch (LibraryException e) {
      // A new clone is discarded, but an existing one has the user's data.
      if (request.live() != null
          && !control.wasPoweredOff()
          && qemu.console().log().failure() == null) {
        control.shuttingDown();
        hints.accept(SHUTTING_DOWN);
        if (!session.shutDown(request.timeout())) {
          notes.accept(uncleanShutdown());
        }
      }
      throw e;
    }
    if (obstacle != null) {
      return useConsole(qemu, clones, records, obstacle);
    }
    keep(clones, records);
    control.booted(session.ssh().port(), "");
    Connection connection = new Connection(setup, control);
    int status = 0;
    if (request.detach()) {
      if (!BlockedSignals.areSupported()) {
        notes.accept(
            "stop the VM before the host shuts down, or it will lose power; a clean shutdown needs coreutils 8.31 or later");
      }
      detacher.detach(name(clones));
      connection.supervise();
    } else {
      status = connection.attach();
    }
    control.shuttingDown();
    if (request.keep()) {
      hints.accept(SHUTTING_DOWN);
      requireIntact(session.shutDown(request.timeout()), clones);
    }
    return status;
  }

  private int useConsole(Qemu qemu, Clones clones, BootRecords records, @Nullable String obstacle)
      throws IOException {
    keep(clones, records);
    control.booted(0, "it is running on its serial console");
    List<String> lines = new ArrayList<>();
    if (obstacle != null && !request.console()) {
      lines.add(cannotLogIn(obstacle));
    }
    if (request.diskBytes() != null) {
      lines.add(
          "the disk was enlarged, but without a login the guest must grow its file system itself");
    }
    lines.add("this is the serial console; press Ctrl-] to stop the VM");
    lines.add("console login requires a password; set one with 'intarsia edit --password'");
    lines.forEach(notes);
    SerialTerminal.attach(
        qemu, "intarsia: " + String.join("\nintarsia: ", lines), control::isStopRequested);
    if (request.keep()) {
      hints.accept(SHUTTING_DOWN);
      requireIntact(Session.awaitPowerOff(qemu, () -> true, request.timeout()), clones);
    }
    return 0;
  }

  private void keep(Clones clones, BootRecords records) throws IOException {
    records.saveOptions();
    if (request.keep()) {
      clones.keep();
      kept = clones.names();
    }
  }

  private void requireIntact(boolean hasShutDown, Clones clones) throws LibraryException {
    if (!hasShutDown) {
      throw new LibraryException(uncleanShutdown());
    } else if (clones.ioError() != null) {
      throw new LibraryException("the clone may have lost data because of an I/O error");
    }
  }

  private String uncleanShutdown() {
    return "the guest did not shut down cleanly within %d s (see --timeout); the clone may have lost data"
        .formatted(request.timeout().toSeconds());
  }

  private String subject() {
    return request.live() == null
        ? plan.launch().machine().image().toString()
        : "live/" + request.live();
  }

  private String cannotLogIn(String obstacle) {
    return "cannot log in to " + subject() + ": " + obstacle;
  }
}
