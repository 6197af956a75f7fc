package io.intarsia.boot.qemu;

import io.intarsia.boot.machine.Architecture;
import io.intarsia.boot.machine.Machine;
import io.intarsia.boot.machine.Machines;
import io.intarsia.boot.network.NetworkAccess;
import io.intarsia.boot.network.VmNetwork;
import io.intarsia.bytes.process.Programs;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A running QEMU. The kernel kills it when the thread that started it ends, so that thread must
 * also be the one to use and close it, and must not be a virtual thread.
 */
public final class Qemu implements AutoCloseable {
  public static final String PAUSED =
      "the VM is paused because the store's file system is full; it resumes when there is free"
          + " space";

  static final Duration MONITOR_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration POLL = Duration.ofMillis(250);

  /** How long a resumed VM must keep running to show that its writes succeed again. */
  private static final Duration RECOVERY = Duration.ofSeconds(2);

  private static final String ERROR_LOG = "qemu.log";
  private static final Pattern FORWARD_FAILED =
      Pattern.compile("forwarding rule 'tcp:[0-9.]+:(\\d+)-");

  private final Cleanup cleanup = new Cleanup();
  private final ScratchDirectory scratch;
  private final Process process;
  private final JsonChannel monitor;
  private final Duration monitorTimeout;
  private final Duration exitTimeout;
  private final Consumer<String> notes;
  private @Nullable Console console;
  private long resumedNanos;
  private volatile boolean paused;
  private Runnable pauseListener = () -> {};

  /** Set once a command has timed out, because its late reply would pass for that of the next. */
  private boolean unresponsive;

  Qemu(
      ScratchDirectory scratch,
      Process process,
      Consumer<String> notes,
      Duration monitorTimeout,
      Duration exitTimeout) {
    this.exitTimeout = exitTimeout;
    this.monitorTimeout = monitorTimeout;
    this.notes = notes;
    this.scratch = scratch;
    this.process = process;
    this.monitor = new JsonChannel(process.getInputStream(), process.getOutputStream());
  }

  /** Throws unless QEMU and the firmware for a machine are installed. */
  public static void requireInstalled(Machine machine) throws IOException {
    new Emulator(machine.architecture()).requireInstalled();
    if (machine.firmware() != Machine.Firmware.BIOS) {
      Ovmf.find(machine);
    }
  }

  /**
   * Starts and stops a VM without disks, to find out whether this QEMU supports our options.
   * Returns whether it ran with KVM.
   */
  public static boolean startEmptyMachine() throws IOException {
    Emulator.ofHost().requireInstalled();
    ImageReference none = new ImageReference("empty", 1);
    Machine machine =
        new Machine(
            none, Architecture.ofHost(), Machine.Firmware.BIOS, true, List.of(), 0, true, "", null);
    VmOptions small = new VmOptions(64 << 20, 1, null, true);
    try (ScratchDirectory scratch = ScratchDirectory.create();
        VmNetwork _ = VmNetwork.open(new NetworkAccess(List.of(), Map.of()), scratch.path())) {
      scratch.writeSeed(null, "", Map.of());
      Launch launch = new Launch(machine, small, true, List.of(), true, false);
      try (Qemu qemu = start(launch, scratch, _ -> {})) {
        return qemu.usesKvm();
      }
    }
  }

  /** Boots the {@link Clones} that are served in the scratch directory. */
  public static Qemu start(Launch launch, ScratchDirectory scratch, Consumer<String> notes)
      throws IOException {
    return start(launch, List.of(), scratch, notes);
  }

  /** The same, with further options for QEMU. */
  public static Qemu start(
      Launch launch, List<String> options, ScratchDirectory scratch, Consumer<String> notes)
      throws IOException {
    Machine machine = launch.machine();
    Machines.warnings(machine).forEach(notes);
    if (machine.firmware() != Machine.Firmware.BIOS) {
      Ovmf.find(machine).writeVariables(machine, scratch, notes);
    }
    List<String> command = supervised(QemuCommand.of(launch));
    command.addAll(options);
    Process process =
        Programs.start(scratch.program(command).redirectError(scratch.resolve(ERROR_LOG).toFile()));
    Qemu qemu = new Qemu(scratch, process, notes, MONITOR_TIMEOUT, EXIT_TIMEOUT);
    try {
      qemu.execute("qmp_capabilities", "");
      SocketChannel serial = qemu.connect(QemuCommand.SERIAL);
      qemu.console = new Console(Channels.newInputStream(serial), Channels.newOutputStream(serial));
      if (launch.options().wantsKvm(machine) && !qemu.usesKvm()) {
        Kvm.warnOfEmulation(notes);
      }
      qemu.execute("cont", "");
      return qemu;
    } catch (IOException | RuntimeException e) {
      qemu.close();
      throw e;
    }
  }

  /**
   * Prefixes QEMU's command, so that it is killed when the thread that started it ends. In its own
   * session, it gets no signals from the terminal, which a detached VM outlives.
   */
  public static List<String> supervised(List<String> qemu) throws IOException {
    List<String> command = new ArrayList<>(List.of("setsid", "setpriv", "--pdeathsig", "KILL"));
    command.addAll(BlockedSignals.prefix());
    command.addAll(qemu);
    return command;
  }

  private SocketChannel connect(String name) throws IOException {
    return cleanup.add(SocketChannel.open(UnixDomainSocketAddress.of(scratch.resolve(name))));
  }

  /** False if the VM is emulated, which QEMU falls back to if KVM fails. */
  public boolean usesKvm() throws IOException {
    return execute("query-kvm", "").path("enabled").asBoolean(false);
  }

  long pid() {
    return process.pid();
  }

  public Console console() {
    return Objects.requireNonNull(console);
  }

  /** Connects to the port of the guest agent, which may never answer. */
  public JsonChannel connectGuestAgent() throws IOException {
    SocketChannel agent = connect(QemuCommand.GUEST_AGENT);
    return new JsonChannel(Channels.newInputStream(agent), Channels.newOutputStream(agent));
  }

  /** Runs a QMP command; {@code arguments} are the members of a JSON object. */
  public JsonNode execute(String command, String arguments) throws IOException {
    JsonNode reply;
    try {
      reply = unresponsive ? null : monitor.call(command, arguments, monitorTimeout);
    } catch (InterruptedIOException e) {
      throw e;
    } catch (IOException e) {
      byte[] errors = Files.readAllBytes(scratch.resolve(ERROR_LOG));
      String text = new String(errors, StandardCharsets.UTF_8).strip();
      Matcher port = FORWARD_FAILED.matcher(text);
      if (port.find()) {
        throw new PortInUseException(port.group(1), e);
      }
      List<String> lines = text.lines().toList();
      throw new LibraryException(
          "QEMU has exited" + (lines.isEmpty() ? "" : ": " + lines.getLast()), e);
    }
    if (reply == null) {
      unresponsive = true;
      throw new LibraryException("QEMU is not responding");
    } else if (reply.has("error")) {
      throw new LibraryException(
          "QEMU refused " + command + ": " + reply.at("/error/desc").asString(""));
    }
    return reply.path("return");
  }

  /**
   * Waits a moment, then returns QEMU's run state, such as {@code running} or {@code shutdown}. A
   * VM that a full disk has paused is resumed, so that QEMU retries its writes, and counts as
   * running. So does a guest that has suspended itself, which nothing else would wake.
   */
  public String pollState() throws IOException {
    Waits.await("QEMU", () -> Thread.sleep(POLL));
    String state = execute("query-status", "").path("status").asString("");
    if (state.equals("suspended")) {
      execute("system_wakeup", "");
      return "running";
    }
    if (state.equals("io-error")) {
      if (!paused) {
        paused = true;
        pauseListener.run();
        notes.accept(PAUSED);
      }
      execute("cont", "");
      resumedNanos = System.nanoTime();
      return "running";
    }
    if (paused && System.nanoTime() - resumedNanos > RECOVERY.toNanos()) {
      paused = false;
      pauseListener.run();
      notes.accept("the VM has resumed");
    }
    return state;
  }

  /** Whether the VM waits for free space, as {@link #pollState} last saw. For any thread. */
  public boolean isPaused() {
    return paused;
  }

  /** Sets what {@link #pollState} calls when {@link #isPaused} has changed. */
  public void onPauseChange(Runnable listener) {
    pauseListener = listener;
  }

  /** How often the guest has reset the machine. */
  public int resets() {
    return monitor.resets();
  }

  /** Makes QEMU exit, from any thread, and waits for that. QEMU is killed if it hangs. */
  public void terminate() {
    try {
      monitor.send("quit");
    } catch (IOException e) {
      // It has already exited.
    }
    awaitExit();
    process.toHandle().destroyForcibly();
  }

  private void awaitExit() {
    process.onExit().completeOnTimeout(process, exitTimeout.toNanos(), TimeUnit.NANOSECONDS).join();
  }

  /** Stops the VM like a power cut. Writes that the guest has completed are flushed. */
  @Override
  public void close() throws IOException {
    terminate();
    process.destroyForcibly();
    awaitExit();
    if (process.isAlive()) {
      notes.accept(
          "QEMU (process %d) was killed but has not exited; check the kernel log"
              .formatted(process.pid()));
    }
    cleanup.close();
  }
}
