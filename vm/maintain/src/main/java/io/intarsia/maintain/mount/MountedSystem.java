package io.intarsia.maintain.mount;

import io.intarsia.bytes.work.RetryPolicy;
import io.intarsia.fuse.kernel.Chroot;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.Fstab;
import io.intarsia.library.guest.GuestFileSystems.Root;
import io.intarsia.library.host.HostProgram;
import io.intarsia.library.tree.StoredVersion;
import io.intarsia.library.tree.VersionSystems;
import io.intarsia.library.view.VersionDetails.PartitionDetails;
import io.intarsia.maintain.mount.HostMounts.Mounted;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The file systems of a disk, mounted by the kernel in the guest's own layout. */
final class MountedSystem {
  private static final String BTRFS = "btrfs";
  private static final int MAX_FSTAB_BYTES = 1 << 16;
  private static final int MAX_ENTRIES = 1000;
  private static final int ATTEMPTS = 30;
  private static final Duration RETRY_DELAY = Duration.ofMillis(100);

  private final Path files;
  private final Path root;
  private final List<PartitionDetails> places;
  private final List<Part> parts;
  private final PartMounter mounter;
  private final PartUsage usage;
  private final LoopDevices devices;
  private final Set<String> mountPoints = new HashSet<>();
  private final List<FatCopy> copies = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /** The parts are files in {@code files}; {@code places} includes those that cannot be mounted. */
  MountedSystem(
      Path files,
      Path root,
      List<PartitionDetails> places,
      List<Part> parts,
      PartMounter mounter,
      PartUsage usage) {
    this.files = files;
    this.root = root;
    this.places = places;
    this.parts = parts;
    this.mounter = mounter;
    this.usage = usage;
    this.devices = new LoopDevices(files);
  }

  Path root() {
    return root;
  }

  /** Mounts a whole system, or else the named part. */
  void mount(StoredVersion version, @Nullable Root system, @Nullable String name)
      throws IOException {
    try {
      if (system != null || name == null) {
        mountSystem(version, system);
      } else {
        mount(find(name), root, null);
      }
    } finally {
      devices.release();
    }
  }

  private Part find(String name) throws LibraryException {
    return parts.stream()
        .filter(part -> part.name().equals(name))
        .findAny()
        .orElseThrow(() ->
            Part.error(
                "there is no mountable partition or volume '"
                    + name
                    + "'; available: "
                    + String.join(", ", parts.stream().map(Part::name).toList()),
                places.stream().filter(place -> place.name().equals(name)).toList()));
  }

  private void mountSystem(StoredVersion version, @Nullable Root selected) throws IOException {
    Part system =
        parts.stream()
            .filter(part -> selected != null && part.name().equals(selected.partition()))
            .findAny()
            .orElseThrow(() ->
                Part.error(
                    "no mountable root file system was found: specify a partition or volume as listed by"
                        + " 'intarsia show'",
                    places));
    String directory = Objects.requireNonNull(selected).directory();
    boolean isBtrfs = system.fileSystem().type().equals(BTRFS);
    if (directory != null && !isBtrfs) {
      throw new LibraryException(
          "the guest's root directory is not at the top of partition "
              + system.name()
              + ", but in its subdirectory "
              + directory
              + "; this layout is supported only on Btrfs");
    }
    boolean isTopLevel = isBtrfs && directory == null && selected.system() != null;
    mount(system, root, isTopLevel ? "/" : directory);
    if (mounter instanceof KernelMounter) {
      mountOtherFileSystems(version, system);
    } else if (!system.fileSystem().type().equals("ntfs")) {
      notes.add(
          "without root privileges, only "
              + system.name()
              + " is mounted, and new files are owned by your user ID; use 'chown 0:0' on files that root should own");
    }
  }

  private void mountOtherFileSystems(StoredVersion version, Part system) throws IOException {
    Path fstab = GuestPath.file(root, "/etc/fstab");
    String text =
        fstab == null || Files.size(fstab) > MAX_FSTAB_BYTES
            ? ""
            : new String(Files.readAllBytes(fstab), StandardCharsets.UTF_8);
    List<Fstab.Line> lines = Fstab.read(text);
    List<SystemParts.Mount> mounts =
        SystemParts.mounts(VersionSystems.devices(version, system.name(), lines), lines, parts);
    List<Part> others = new ArrayList<>(parts);
    mounts.forEach(mount -> others.remove(mount.part()));
    mounts.addAll(DiscoverablePartitions.of(files.resolve(Part.DISK), root, lines, others));
    mounts.sort(SystemParts.OUTER_FIRST);
    for (SystemParts.Mount mount : mounts) {
      Path inside = GuestPath.directory(root, mount.line().directory());
      if (inside != null) {
        mountInside(mount.part(), mount.line(), inside);
      }
    }
  }

  /** A part that cannot be mounted is replaced by an empty, read-only directory. */
  private void mountInside(Part part, Fstab.Line line, Path directory) throws IOException {
    try {
      mountOrCopy(part, directory, line.subvolume());
      mountPoints.add(line.directory());
    } catch (LibraryException e) {
      notes.add(line.directory() + " in the image was not mounted: " + e.getMessage());
      HostProgram.run(
          List.of("mount", "-t", "tmpfs", "-o", "ro", "--", "tmpfs", directory.toString()));
    }
  }

  private void mountOrCopy(Part part, Path directory, @Nullable String subvolume)
      throws IOException {
    try {
      mount(part, directory, subvolume);
    } catch (LibraryException e) {
      // Anyone may unmount a public mount, and a copy's changes would then be lost.
      if (!mounter.equals(new KernelMounter(false)) || !FatCopy.isNeededFor(part)) {
        throw e;
      }
      // A tmpfs does not keep the device attached, but another partition of the disk does.
      boolean staysAttached =
          HostMounts.below(root).stream()
              .anyMatch(each -> each.source().matches("/dev/loop\\d+p\\d+"));
      String source = staysAttached ? devices.of(part).path() : "tmpfs";
      copies.add(FatCopy.mount(files.resolve(part.fileName()), source, directory));
    }
  }

  private void saveCopies() throws IOException {
    for (FatCopy copy : copies) {
      try {
        copy.save();
      } catch (LibraryException e) {
        usage.writeFailed(e);
      }
    }
  }

  boolean hasMounted(String directory) {
    return mountPoints.contains(directory);
  }

  List<String> notes() {
    return notes;
  }

  /** Opens a file so that ext4 records the guest's own path as its last mount point. */
  private void recordMountPoint(Path directory) throws IOException {
    Path file = firstFile(directory);
    if (file != null) {
      Chroot.touch(root, Path.of("/").resolve(root.relativize(file)));
    }
  }

  private static @Nullable Path firstFile(Path directory) throws IOException {
    Path[] found = new Path[1];
    Files.walkFileTree(
        directory,
        new SimpleFileVisitor<>() {
          private int remaining = MAX_ENTRIES;

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            found[0] = attributes.isRegularFile() ? file : null;
            return found[0] != null || --remaining == 0
                ? FileVisitResult.TERMINATE
                : FileVisitResult.CONTINUE;
          }
        });
    return found[0];
  }

  private void mount(Part part, Path directory, @Nullable String subvolume) throws IOException {
    part.requireNoSnapshot(places);
    boolean isKernel = mounter instanceof KernelMounter;
    Path file = isKernel ? Path.of(devices.of(part).path()) : files.resolve(part.fileName());
    try {
      mounter.mount(file, part.fileSystem().type(), directory, subvolume);
    } catch (LibraryException e) {
      throw Part.error(
          part.name() + " cannot be mounted: " + e.getMessage(), List.of(part.details()));
    }
    if (Files.getFileStore(directory).isReadOnly()) {
      throw Part.error(part.name() + " cannot be mounted read-write", List.of(part.details()));
    }
    if (isKernel) {
      recordMountPoint(directory);
    }
  }

  /** This system's mounts and any other mounts below them, newest first. */
  private List<Mounted> mounts() throws IOException {
    List<Mounted> found = new ArrayList<>();
    for (Mounted mounted : HostMounts.matching(each -> !each.directory().equals(files))) {
      Path file = mounted.backingFile();
      if (mounted.directory().startsWith(root) || (file != null && file.startsWith(files))) {
        found.add(mounted);
      }
    }
    return found;
  }

  String devices() throws IOException {
    return devices.describe(GrubDisks.names(root));
  }

  void sync() throws IOException {
    saveCopies();
    List<String> command = new ArrayList<>(List.of("sync", "--file-system", "--"));
    HostMounts.below(root).forEach(mounted -> command.add(mounted.directory().toString()));
    HostProgram.run(command);
  }

  /** Corrects the SELinux labels if any may be wrong; returns false if that is not possible. */
  boolean relabel() throws IOException {
    return !SelinuxLabels.mayBeWrong(root, files.resolveSibling(WorkDirectory.LOCK))
        || SelinuxLabels.apply(root);
  }

  /** Unmounts everything on the parts; throws {@link LibraryException} if they are busy. */
  void unmount() throws IOException {
    try {
      if (!HostMounts.below(root).isEmpty()) {
        saveCopies();
        copies.clear();
        SelinuxLabels.requestRelabel(root, files.resolveSibling(WorkDirectory.LOCK));
      }
    } finally {
      for (Mounted mounted : mounts()) {
        unmountWithRetries(mounted);
      }
    }
  }

  /** Lazily unmounts everything, even if files are in use. */
  void detach() throws IOException {
    sync();
    for (Mounted mounted : mounts()) {
      HostMounts.detach(mounted.directory());
    }
  }

  /** A process that has just exited may briefly keep the file system busy. */
  private static void unmountWithRetries(Mounted mounted) throws IOException {
    RetryPolicy.upTo(ATTEMPTS, e -> e instanceof LibraryException)
        .then((_, _) -> LockSupport.parkNanos(RETRY_DELAY.toNanos()))
        .run(_ -> {
          HostMounts.unmountCleanly(mounted);
          return true;
        });
  }
}
