package io.intarsia.maintain.backend.kernel;

import io.intarsia.boot.network.NetworkNamespace;
import io.intarsia.boot.qemu.Cleanup;
import io.intarsia.boot.qemu.Emulator;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.fuse.kernel.ServerProcess;
import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.agent.Agent;
import io.intarsia.maintain.agent.AgentProcess;
import io.intarsia.maintain.agent.AgentProgram;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.backend.Backend;
import io.intarsia.maintain.backend.BackendOptions;
import io.intarsia.maintain.disk.LiveDisk;
import io.intarsia.maintain.disk.Part;
import io.intarsia.maintain.host.HostMounts;
import io.intarsia.maintain.host.HostUser;
import io.intarsia.maintain.host.WorkDirectory;
import io.intarsia.nbd.ListenAddress;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Opens a trusted image with the host's kernel, as root. */
public final class HostKernel implements Backend {
  private static final long CAP_SYS_ADMIN = 1 << 21;

  private final LiveDisk disk;
  private final BackendOptions options;
  private final Cleanup cleanup;
  private final WorkDirectory work;
  private final LoopDevices devices;
  private final Agent agent;
  private final List<FatCopy> copies = new ArrayList<>();
  private @Nullable NetworkNamespace network;

  private HostKernel(LiveDisk disk, BackendOptions options, Cleanup cleanup) throws IOException {
    this.disk = disk;
    this.options = options;
    this.cleanup = cleanup;
    this.work = cleanup.add(WorkDirectory.create());
    AgentProgram program = AgentProgram.copyTo(work.agent());
    Path socket = work.agent().resolve("socket");
    try (ServerSocketChannel listener = ListenAddress.ofSocket(socket).bind()) {
      AgentProcess process = cleanup.add(start(program, socket, disk));
      cleanup.add(PartFile.mount(work.parts(), disk));
      this.devices = cleanup.add(new LoopDevices(work.parts()));
      cleanup.add(() -> detachAll(work.root()));
      cleanup.add(process); // again, so that it ends first
      this.agent = cleanup.add(Agent.accept(listener, process, Agent.MAX_SILENCE));
    }
    FileTrees.delete(work.agent());
  }

  public static HostKernel open(LiveDisk disk, BackendOptions options) throws IOException {
    if (!HostUser.isRoot()) {
      throw new LibraryException("only root can use '--backend host'; omit that option");
    }
    return Cleanup.orClose(cleanup -> new HostKernel(disk, options, cleanup));
  }

  /** Whether this process is root, and not confined as in an ordinary container. */
  public static boolean isUsable() throws IOException {
    long capabilities = 0;
    for (String line :
        RawText.of(Files.readAllBytes(Path.of("/proc/self/status"))).split("\n", -1)) {
      if (line.startsWith("CapEff:")) {
        capabilities = Long.parseUnsignedLong(line.substring("CapEff:".length()).strip(), 16);
      }
    }
    return HostUser.isRoot()
        && (capabilities & CAP_SYS_ADMIN) != 0
        && Files.isWritable(Path.of("/dev/loop-control"))
        && Files.isWritable(Path.of("/dev/fuse"));
  }

  /** In its own session, it gets no signals from the terminal. It exits when we do. */
  private static AgentProcess start(AgentProgram program, Path socket, LiveDisk disk)
      throws IOException {
    List<String> command = new ArrayList<>(List.of("setsid"));
    command.addAll(program.command("--socket", socket.toString()));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    return new AgentProcess(
        "the process that mounts the image",
        ServerProcess.startOrdinary(builder),
        disk.usage()::wasUsed);
  }

  private static void detachAll(Path root) throws IOException {
    for (HostMounts.Mounted leftover : HostMounts.below(root)) {
      HostMounts.detach(leftover.directory());
    }
  }

  @Override
  public Agent agent() {
    return agent;
  }

  @Override
  public String root() {
    return RawText.encode(work.root());
  }

  @Override
  public String device(Part part) throws IOException {
    return devices.of(part).name();
  }

  @Override
  public @Nullable String diskDevice() {
    return devices.diskName();
  }

  @Override
  public String file(Part part) {
    return work.parts().resolve(part.fileName()).toString();
  }

  @Override
  public void install(String program) {}

  @Override
  public String toolPath() {
    return System.getenv("PATH") + ":/usr/sbin:/sbin";
  }

  @Override
  public Path createScratch() throws IOException {
    return work.createScratch(options.temporary());
  }

  @Override
  public String share(Path scratch) {
    return RawText.encode(scratch);
  }

  @Override
  public String spareMountPoint() {
    return RawText.encode(work.spare());
  }

  @Override
  public NetworkNamespace network() throws IOException {
    if (network == null) {
      String qemu = Emulator.ofHost().program();
      network = cleanup.add(NetworkNamespace.open(options.network(), qemu, options.warnings()));
    }
    return network;
  }

  @Override
  public String networkNamespace() throws IOException {
    return network().file().toString();
  }

  @Override
  public boolean mountWithoutDriver(Part part, String directory) throws IOException {
    if (!FatCopy.isPossibleFor(part)) {
      return false;
    }
    Path point = Path.of(RawText.decode(directory));
    copies.add(FatCopy.mount(Path.of(file(part)), devices.of(part).path(), point));
    return true;
  }

  @Override
  public void saveWithoutDriver() throws IOException {
    for (FatCopy copy : copies) {
      try {
        copy.save();
      } catch (LibraryException e) {
        disk.usage().writeFailed(e);
      }
    }
  }

  @Override
  public boolean appliesOwnLabels() {
    return Files.exists(Path.of("/sys/fs/selinux/enforce"));
  }

  @Override
  public void close() throws IOException {
    cleanup.close();
  }
}
