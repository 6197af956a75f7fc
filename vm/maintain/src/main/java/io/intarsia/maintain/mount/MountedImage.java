package io.intarsia.maintain.mount;

import io.intarsia.fuse.kernel.Mount;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.GuestFileSystems.Root;
import io.intarsia.library.host.HostPackage;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.library.tree.StoredVersion;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.library.view.VersionDetails.DiskDetails;
import io.intarsia.live.LiveImages;
import io.intarsia.packages.OperatingSystem;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A mounted live image: its root file system and the fstab entries on the same disk. Without root,
 * only one file system is mounted, by host programs. Not thread-safe.
 *
 * <p>This process serves the disk, so it must not memory-map files below {@link #root}.
 */
public final class MountedImage implements AutoCloseable {
  /** Exit status of {@code chroot} if the program cannot be run, or its interpreter is missing. */
  private static final int NOT_EXECUTABLE = 126;

  private static final int NOT_FOUND = 127;

  private final LibraryServices library;
  private final ImageReference version;
  private final WorkDirectory work;
  private final Mount parts;
  private final MountedSystem system;
  private final PartUsage usage;
  private long initialWrites;
  private List<Unexamined> unexamined = List.of();
  private BootCheck menu = BootCheck.NONE;
  private final List<TemporaryFile> temporary = new ArrayList<>();

  private MountedImage(
      LibraryServices library,
      ImageReference version,
      WorkDirectory work,
      Mount parts,
      MountedSystem system,
      PartUsage usage) {
    this.library = library;
    this.version = version;
    this.work = work;
    this.parts = parts;
    this.system = system;
    this.usage = usage;
  }

  /** Mounts the system of a live image in a private directory. */
  public static MountedImage open(LibraryServices library, LiveImages images, String live)
      throws IOException {
    return open(library, images, live, null);
  }

  /** Mounts one {@code part}, or the system if it is null. On failure nothing stays mounted. */
  public static MountedImage open(
      LibraryServices library, LiveImages images, String live, @Nullable String part)
      throws IOException {
    return open(library, images, live, part, part != null, null, null, mounter(false));
  }

  /**
   * Mounts what {@link EditedSystem#select} selects. The {@code layout} is the disk's, if it
   * differs from the backing version's.
   */
  public static MountedImage open(
      LibraryServices library,
      LiveImages images,
      String live,
      @Nullable String part,
      @Nullable DiskDetails layout)
      throws IOException {
    return open(library, images, live, part, false, layout, null, mounter(false));
  }

  /** Like {@code open}, but mounts at a given directory, for all users who can access it. */
  public static MountedImage openAt(
      Path directory,
      LibraryServices library,
      LiveImages images,
      String live,
      @Nullable String part)
      throws IOException {
    return open(library, images, live, part, false, null, directory, mounter(true));
  }

  private static PartMounter mounter(boolean isPublic) throws IOException {
    return HostUser.isRoot() ? new KernelMounter(isPublic) : new UserMounter();
  }

  private static MountedImage open(
      LibraryServices library,
      LiveImages images,
      String live,
      @Nullable String part,
      boolean isAlone,
      @Nullable DiskDetails layout,
      @Nullable Path directory,
      PartMounter mounter)
      throws IOException {
    LiveRecord.Base base = library.liveRecords().find(live).base();
    if (base == null || !base.hasVersion()) {
      throw new LibraryException(
          "'"
              + live
              + "' was not cloned from a version, so its file systems have not been detected yet; run 'intarsia"
              + " commit' on it first");
    }
    ImageReference version = new ImageReference(base.image(), Math.toIntExact(base.version()));
    requireTrusted(version, library.distrust(version));
    requireTrusted("the live image '" + live + "'", images.distrust(live));
    VersionDetails details = library.show(version);
    DiskDetails disk = layout == null ? details.disks().get(base.versionDisk()) : layout;
    List<Part> all = Part.of(disk, base.versionDisk());
    PartUsage usage = new PartUsage();
    WorkDirectory work = WorkDirectory.create();
    try {
      List<Part> files = Stream.concat(all.stream(), Stream.of(Part.whole(disk))).toList();
      Mount parts =
          PartFile.mount(work.parts(), images, live, files, usage, mounter.needsAllowOther());
      MountedSystem system =
          new MountedSystem(
              work.parts(),
              directory == null ? work.root() : directory,
              disk.partitions(),
              all,
              mounter,
              usage);
      MountedImage mounted = new MountedImage(library, version, work, parts, system, usage);
      try (OpenTrees trees = library.openTrees()) {
        StoredVersion stored = trees.version(version);
        String name = part == null ? null : details.partitionName(part);
        Root selected = isAlone ? null : EditedSystem.select(stored, name);
        system.mount(stored, selected, name);
        String place = part == null || selected == null ? part : selected.partition();
        system.sync();
        mounted.initialWrites = usage.writes();
        mounted.unexamined =
            library.coverage().ofPath(new PathReference(version, place, new byte[] {'/'}));
        mounted.menu = BootCheck.of(system.root());
        return mounted;
      } catch (IOException | RuntimeException e) {
        mounted.close();
        throw e;
      }
    } catch (IOException | RuntimeException e) {
      work.close();
      throw e;
    }
  }

  public List<String> notes() {
    return Stream.concat(
            unexamined.stream().filter(part -> !part.isMount()).map(Unexamined::text),
            system.notes().stream())
        .toList();
  }

  /** Whether one of the image's file systems is mounted at this directory of the guest. */
  public boolean hasMounted(String directory) {
    return system.hasMounted(directory);
  }

  /** The host directory on which the root file system is mounted. */
  public Path root() {
    return system.root();
  }

  /**
   * Runs a command in the root directory, kills leftover processes and returns the exit status.
   *
   * @param inside whether to chroot, with {@code /proc} and the like, and with service starts
   *     blocked
   * @param redirectsOutput whether to redirect standard output to standard error
   */
  public int run(List<String> command, boolean inside, boolean redirectsOutput) throws IOException {
    if (inside) {
      return runInside(command, null, guest -> guest.run(redirectsOutput));
    }
    MachineId machine = new MachineId(root());
    int status = GuestCommand.onHost(root(), command).run(redirectsOutput);
    machine.restoreDbus();
    return status;
  }

  /** Runs a command inside that the user has not asked for, and returns the exit status. */
  public int runImplicit(List<String> command) throws IOException {
    return runInside(command, null, guest -> guest.runImplicit(ProcessBuilder.Redirect.INHERIT));
  }

  /** Only root uses the kernel's drivers and runs an image's programs, so only root is refused. */
  public static void requireTrusted(Object disk, @Nullable String distrust) throws IOException {
    if (distrust != null && HostUser.isRoot()) {
      throw new LibraryException(
          "cannot mount %s on this host's kernel or run its programs: it is untrusted, because %s"
              .formatted(disk, distrust));
    }
  }

  /** Whether this user can run a command inside an image. */
  public static boolean canRunInside() throws IOException {
    return HostUser.isRoot();
  }

  public static void requireCanRunInside() throws IOException {
    if (!HostUser.isRoot()) {
      throw new LibraryException("only root can run a command inside an image; use sudo");
    }
  }

  /** Creates a private host directory, which is deleted later even if this process is killed. */
  Path createScratch(Path parent) throws IOException {
    return work.createScratch(parent);
  }

  @FunctionalInterface
  interface Runner {
    int run(GuestCommand command) throws IOException;
  }

  int runInside(List<String> command, @Nullable Path scripts, Runner runner) throws IOException {
    requireCanRunInside();
    if (temporary.isEmpty()) {
      boolean wasChanged = isChanged();
      temporary.addAll(TemporaryFile.forPackages(root()));
      system.sync();
      initialWrites = wasChanged ? initialWrites : usage.writes();
    }
    MachineId machine = new MachineId(root());
    FileTime kernels = BootCheck.kernelsModified(root());
    int status = runner.run(inside(command, scripts));
    if (status == 0 && BootCheck.isOutdated(root(), kernels)) {
      inside(List.of("/usr/sbin/update-grub"), null).succeeds();
    }
    machine.restore();
    if (status == NOT_EXECUTABLE || status == NOT_FOUND) {
      requireCompatibleArchitecture();
    }
    return status;
  }

  private GuestCommand inside(List<String> command, @Nullable Path scripts) throws IOException {
    return GuestCommand.inside(root(), system.devices(), menu.entry().options(), scripts, command);
  }

  /** Rejects a system built for a different CPU architecture. */
  private void requireCompatibleArchitecture() throws IOException {
    OperatingSystem found = library.inspection().softwareWithoutSearch(version).system();
    String architecture = found == null ? null : found.architecture();
    if (architecture != null
        && !architecture.equals(System.getProperty("os.arch").replace("aarch64", "arm64"))
        && !inside(List.of("/bin/sh", "-c", ":"), null).succeeds()) {
      throw new LibraryException(
          "this host cannot run the image's "
              + architecture
              + " programs; "
              + HostPackage.QEMU_USER.advice()
              + " (binfmt_misc must use the F flag)");
    }
  }

  /** Atomically creates or replaces a regular file, given its absolute path as raw bytes. */
  public void replace(byte[] path, ReplacedFile.Content content) throws IOException {
    ReplacedFile.of(root(), path).write(content);
  }

  /** Whether anything was written since mounting. Always true without root: writes are cached. */
  public boolean isChanged() throws IOException {
    system.sync();
    return usage.writes() != initialWrites || !HostUser.isRoot();
  }

  /**
   * Throws if a write to the disk has failed. File systems and commands may ignore that, or report
   * only its consequences. Unmounting writes too, so call this after {@link #close}.
   */
  public void requireNoLostWrites() throws LibraryException {
    IOException failure = usage.writeFailure();
    if (failure != null) {
      throw new LibraryException(
          "cannot save the changes on this host: "
              + failure.getMessage()
              + "; the image was not changed",
          failure);
    }
  }

  /** Throws {@link LibraryException} if the boot menu worked when mounted and no longer does. */
  public void requireBootable() throws IOException {
    menu.requireStillBootable(root());
  }

  /**
   * Gives new files their SELinux labels now, since an enforcing system may not boot far enough to
   * relabel them. Warns if that has to be left to the guest.
   */
  public void relabel(Consumer<String> warnings) throws IOException {
    removeTemporaryFiles(); // labels depend on the final names
    if (!system.relabel()) {
      warnings.accept(
          "cannot set the SELinux labels of new files with this host's setfiles (package"
              + " policycoreutils). The guest will relabel them at its next boot, which may need"
              + " the kernel parameter enforcing=0");
    }
  }

  /** Whether SELinux is enabled in the guest. */
  public boolean usesSelinux() throws IOException {
    return SelinuxLabels.areEnabled(root());
  }

  private void removeTemporaryFiles() throws IOException {
    while (!temporary.isEmpty()) {
      temporary.removeLast().close();
    }
  }

  /** Waits until the file systems are unmounted by anyone. */
  public void awaitEnd() throws InterruptedException {
    usage.awaitClosed();
  }

  /** Detaches even if files are in use, leaving the live image crash-consistent. */
  public void detach() throws IOException {
    system.detach();
    parts.close();
  }

  /** Unmounts cleanly. If a file is in use, throws {@link LibraryException} and can be retried. */
  @Override
  public void close() throws IOException {
    boolean interrupted = Thread.interrupted(); // a pending interrupt would abort the cleanup
    try {
      removeTemporaryFiles();
      system.unmount();
      if (!HostUser.isRoot()) {
        usage.awaitClosed(); // FUSE helpers keep writing after the unmount
      }
      parts.close();
      work.close();
    } catch (InterruptedException e) {
      interrupted = true;
      throw new InterruptedIOException();
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
