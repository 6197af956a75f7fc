package io.intarsia.maintain.system;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.CapturedStreams;
import io.intarsia.maintain.agent.Confinement;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFile;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.Program;
import io.intarsia.maintain.agent.ProgramLog;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.backend.Backend;
import io.intarsia.maintain.bind.Bind;
import io.intarsia.maintain.bind.Mask;
import io.intarsia.maintain.bind.MaskedStreams;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Runs an image's programs. They get nothing of the host's environment. */
final class Chroot {
  /** Exit statuses if the program cannot be run, or its interpreter is missing. */
  private static final Set<Integer> NOT_RUN = Set.of(126, 127);

  private static final List<String> MOUNT_POINTS = List.of("/proc", "/sys", "/dev", "/run");
  private static final int MAX_HOST_NAME = 64;
  private static final int ELF_MACHINE = 18;
  private static final Map<String, String> VARIABLES =
      Map.of(
          "PATH", Program.PATH,
          "HOME", "/root",
          "SYSTEMD_OFFLINE", "1", // systemctl cannot detect a chroot in a PID namespace
          "SYSTEMD_RELAX_ESP_CHECKS", "1"); // they need udev, and the FAT driver

  /** Finds the architecture of the image's programs; null if it is unknown. */
  @FunctionalInterface
  interface Architecture {
    @Nullable String find() throws IOException;
  }

  private final Backend backend;
  private final SystemMounts mounts;
  private final ImageFiles files;
  private final Map<String, String> userVariables;
  private final Architecture architecture;
  private final ProgramLog log;
  private final List<TemporaryFile> temporary = new ArrayList<>();
  private boolean isPrepared;
  private String kernelOptions = "";
  private List<Bind> binds = List.of();
  private Mask mask = Mask.NONE;
  private String memory = "";

  Chroot(
      Backend backend,
      SystemMounts mounts,
      Map<String, String> userVariables,
      Architecture architecture,
      ProgramLog log) {
    this.backend = backend;
    this.mounts = mounts;
    this.files = mounts.files();
    this.userVariables = userVariables;
    this.architecture = architecture;
    this.log = log;
  }

  /** Sets the binds, and what to hide in the programs' output. */
  void bind(List<Bind> binds, Mask mask) {
    this.binds = binds;
    this.mask = mask;
  }

  List<Bind> binds() {
    return binds;
  }

  Mask mask() {
    return mask;
  }

  boolean isPrepared() {
    return isPrepared;
  }

  /** The {@code kernelOptions} are shown in {@code /proc/cmdline}. */
  void prepare(String kernelOptions) throws IOException {
    this.kernelOptions = kernelOptions;
    isPrepared = true;
    if (!binds.isEmpty()) {
      memory = backend.spareMountPoint();
      backend.agent().ownFiles().call(Call.MOUNT, "tmpfs", memory, "tmpfs", 0, "size=2g,mode=700");
    }
    TemporaryFile.forPackages(files, backend.network().resolvConf(), temporary::add);
    if (files.targetType("/bin/sh") == FileStatus.FILE) {
      try (ImageFile file = files.open(files.resolve("/bin/sh"))) {
        byte[] machine = file.read(ELF_MACHINE, Short.BYTES);
        backend.emulate(machine.length == Short.BYTES ? LittleEndian.u16(machine, 0) : 0);
      }
    }
  }

  void removeTemporaryFiles() throws IOException {
    while (!temporary.isEmpty()) {
      temporary.removeLast().close();
    }
  }

  /**
   * Runs a program, kills leftover processes and returns the exit status.
   *
   * @param scripts the agent's path of a {@link ScriptDirectory}, or empty
   */
  int run(
      List<String> command,
      Map<String, String> variables,
      Program.Streams streams,
      Duration timeout,
      String scripts,
      List<Confinement.Mount> bound)
      throws IOException {
    MachineId machine = new MachineId(files);
    GrubAnswers grub = new GrubAnswers(files);
    FileStatus.Time kernels = BootCheck.kernelsModified(files);
    int status;
    // A script's standard output is its report, which must stay intact.
    Mask ofOutput = scripts.isEmpty() ? mask : Mask.NONE;
    try (MaskedStreams masked = new MaskedStreams(log.copying(streams), ofOutput, mask)) {
      status =
          execute(new Program(command, environment(variables), masked, timeout), scripts, bound);
    }
    if (status == 0 && BootCheck.isOutdated(files, kernels)) {
      succeeds(List.of("/usr/sbin/update-grub"));
    }
    machine.restore();
    GuestDevices.correctEfiAnswer(backend, mounts, grub);
    if (NOT_RUN.contains(status)) {
      requireCompatibleArchitecture();
    }
    return status;
  }

  private Map<String, String> environment(Map<String, String> own) throws IOException {
    Map<String, String> all = new HashMap<>(VARIABLES);
    all.putAll(backend.network().variables());
    all.putAll(userVariables);
    all.putAll(own);
    return all;
  }

  private boolean succeeds(List<String> command) throws IOException {
    return execute(silent(command, environment(Map.of())), "", List.of()) == 0;
  }

  private static Program silent(List<String> command, Map<String, String> variables) {
    return new Program(command, variables, CapturedStreams.silent(), OpenSystem.TIMEOUT);
  }

  private int execute(Program program, String scripts, List<Confinement.Mount> bound)
      throws IOException {
    String missing = missingMountPoint();
    if (missing != null) {
      throw new LibraryException(
          "the image has no directory " + missing + ", so its programs cannot run");
    }
    return backend.agent().run(program, confinement(scripts, false, bound));
  }

  /** Runs a program that may set SELinux labels, and returns whether it succeeded. */
  boolean label(List<String> command) throws IOException {
    return missingMountPoint() == null
        && backend.agent().run(silent(command, VARIABLES), confinement("", true, List.of())) == 0;
  }

  private @Nullable String missingMountPoint() throws IOException {
    for (String directory : MOUNT_POINTS) {
      if (!files.isDirectory(directory)) {
        return directory;
      }
    }
    return null;
  }

  private Confinement confinement(String scripts, boolean mayLabel, List<Confinement.Mount> bound)
      throws IOException {
    String name = files.read("/etc/hostname", MAX_HOST_NAME);
    return new Confinement(
        backend.root(),
        backend.networkNamespace(),
        scripts,
        name != null && name.strip().matches("[A-Za-z0-9.-]+") ? name.strip() : "localhost",
        RawText.encode(kernelOptions),
        GuestDevices.describe(backend, mounts),
        mayLabel,
        memory,
        bound);
  }

  /** The paths under which the image's programs have seen its logical volumes. */
  List<String> volumeDevices() throws IOException {
    return isPrepared ? GuestDevices.volumes(backend, mounts) : List.of();
  }

  /** Rejects a system built for a different CPU architecture. */
  private void requireCompatibleArchitecture() throws IOException {
    String found = architecture.find();
    if (found != null
        && !found.equals(System.getProperty("os.arch").replace("aarch64", "arm64"))
        && !succeeds(List.of("/bin/sh", "-c", ":"))) {
      throw new LibraryException(
          "this host cannot run the image's "
              + found
              + " programs; "
              + HostPackage.QEMU_USER.advice()
              + " (binfmt_misc must use the F flag)");
    }
  }
}
