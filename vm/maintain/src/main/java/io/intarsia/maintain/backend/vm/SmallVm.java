package io.intarsia.maintain.backend.vm;

import io.intarsia.boot.network.GuestNetwork;
import io.intarsia.boot.network.VmNetwork;
import io.intarsia.boot.qemu.Cleanup;
import io.intarsia.boot.qemu.Emulator;
import io.intarsia.boot.qemu.Kvm;
import io.intarsia.boot.qemu.Qemu;
import io.intarsia.boot.qemu.ScratchDirectory;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.fuse.kernel.ServerProcess;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.maintain.agent.Agent;
import io.intarsia.maintain.agent.AgentProcess;
import io.intarsia.maintain.agent.AgentProgram;
import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.backend.Backend;
import io.intarsia.maintain.backend.BackendOptions;
import io.intarsia.maintain.disk.LiveDisk;
import io.intarsia.maintain.disk.Part;
import io.intarsia.nbd.ListenAddress;
import io.intarsia.nbd.NbdServer;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Opens an image in a VM that has nothing of the host but a kernel and a few programs. It needs no
 * privileges. The kernel kills QEMU when the thread that opened it ends.
 */
public final class SmallVm implements Backend {
  private final BackendOptions options;
  private final Cleanup cleanup;
  private final ScratchDirectory directory;
  private final Map<Part, String> disks = new HashMap<>();
  private final @Nullable VmNetwork network;
  private final @Nullable ScratchDisk scratch;
  private final Agent agent;
  private final Uploads uploads;
  private @Nullable String diskDevice;

  private SmallVm(LiveDisk disk, BackendOptions options, boolean runsPrograms, Cleanup cleanup)
      throws IOException {
    this.options = options;
    this.cleanup = cleanup;
    VmKernel kernel = VmKernel.find();
    this.directory = cleanup.add(ScratchDirectory.create());
    VmCommand command = new VmCommand(kernel, Kvm.obstacle() == null);
    export(disk, command);
    this.scratch = runsPrograms ? new ScratchDisk(createScratch(), command) : null;
    this.network = runsPrograms ? VmNetwork.open(options.network(), directory.path()) : null;
    if (network != null) {
      command.addNetwork(cleanup.add(network).qemuOptions());
    }
    Set<Path> files =
        Initramfs.write(
            directory.resolve(VmCommand.INITRAMFS),
            AgentProgram.copyTo(directory.resolve("agent")),
            kernel.modules(VmModules.of(disk.parts(), runsPrograms)),
            network == null ? "" : network.setupScript());
    this.agent = start(command, disk);
    this.uploads = new Uploads(agent.ownFiles(), files);
    agent.ownFiles().call(Call.SET_CLOCK, ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now()));
  }

  /** Without {@code runsPrograms}, the VM has no network and no space for packages. */
  public static SmallVm open(LiveDisk disk, BackendOptions options, boolean runsPrograms)
      throws IOException {
    requireInstalled();
    if (disk.parts().size() >= VmCommand.MAX_DISKS) {
      throw new LibraryException(
          "the disk has more than %d partitions and volumes; use 'intarsia edit --no-mount'"
              .formatted(VmCommand.MAX_DISKS - 2));
    }
    return Cleanup.orClose(cleanup -> new SmallVm(disk, options, runsPrograms, cleanup));
  }

  /** Throws {@link LibraryException} unless the host has the packages that the VM is made of. */
  public static void requireInstalled() throws IOException {
    Emulator.ofHost().requireInstalled();
    HostPackage.BUSYBOX.require("busybox");
    HostPackage.KMOD.require("modprobe");
    AgentProgram.requirePython();
    VmKernel.find();
  }

  private void export(LiveDisk disk, VmCommand command) throws IOException {
    ServerSocketChannel listener = cleanup.add(listen(VmCommand.DISKS));
    cleanup.add(
        NbdServer.start(
            listener, new PartExports(disk), null, line -> DebugLog.event("NBD: {}", line)));
    for (int i = 0; i < disk.parts().size(); i++) {
      disks.put(disk.parts().get(i), command.addExport(Integer.toString(i)));
    }
  }

  private ServerSocketChannel listen(String name) throws IOException {
    return ListenAddress.ofSocket(directory.resolve(name)).bind();
  }

  private Agent start(VmCommand command, LiveDisk disk) throws IOException {
    ProcessBuilder builder = directory.program(Qemu.supervised(command.arguments()));
    builder.redirectErrorStream(true).environment().keySet().retainAll(Set.of("PATH"));
    try (ServerSocketChannel listener = listen(VmCommand.AGENT)) {
      AgentProcess qemu =
          cleanup.add(
              new AgentProcess(
                  "the VM", ServerProcess.startOrdinary(builder), disk.usage()::wasUsed));
      Agent started = cleanup.add(Agent.accept(listener, qemu, Agent.MAX_SILENCE));
      Files.delete(directory.resolve(VmCommand.INITRAMFS));
      Kvm.warnIfRefused(qemu.pid(), options.warnings());
      return started;
    }
  }

  @Override
  public Agent agent() {
    return agent;
  }

  @Override
  public String root() {
    return "/image";
  }

  @Override
  public String device(Part part) throws IOException {
    for (Map.Entry<Part, String> disk : disks.entrySet()) {
      if (disk.getKey().isWholeDisk() && part.isPartition()) {
        String partition = partitionAt(disk.getValue(), part.pieces().getFirst().offset());
        if (partition != null) {
          diskDevice = disk.getValue();
          return partition;
        }
      }
    }
    return Objects.requireNonNull(disks.get(part));
  }

  private @Nullable String partitionAt(String disk, long offsetBytes) throws IOException {
    ImageFiles files = agent.ownFiles();
    for (ImageFiles.Entry entry : files.list("/sys/block/" + disk)) {
      if (entry.name().matches(disk + "\\d+")) {
        String start = files.read("/sys/class/block/" + entry.name() + "/start", 1 << 16);
        if ((offsetBytes / 512 + "\n").equals(start)) {
          return entry.name();
        }
      }
    }
    return null;
  }

  @Override
  public @Nullable String diskDevice() {
    return diskDevice;
  }

  @Override
  public String file(Part part) {
    return "/dev/" + disks.get(part);
  }

  @Override
  public void install(String program) throws IOException {
    uploads.program(HostFiles.program(program), Path.of(Uploads.PROGRAMS, program));
  }

  @Override
  public String toolPath() {
    return Uploads.PROGRAMS + ":/busybox";
  }

  @Override
  public Path createScratch() throws IOException {
    Path created = Files.createTempDirectory(options.temporary(), "intarsia-vm-").toAbsolutePath();
    directory.deleteIfKilled(created);
    cleanup.add(() -> FileTrees.delete(created));
    return created;
  }

  @Override
  public String share(Path files) throws IOException {
    String path = Objects.requireNonNull(scratch).mount(this) + "/" + files.getFileName();
    uploads.tree(files, path);
    return path;
  }

  @Override
  public String spareMountPoint() {
    return "/spare";
  }

  @Override
  public GuestNetwork network() {
    return Objects.requireNonNull(network);
  }

  @Override
  public String networkNamespace() {
    return "";
  }

  @Override
  public void emulate(int machine) throws IOException {
    UserEmulators.register(machine, agent.ownFiles(), uploads);
  }

  @Override
  public void close() throws IOException {
    cleanup.close();
  }
}
