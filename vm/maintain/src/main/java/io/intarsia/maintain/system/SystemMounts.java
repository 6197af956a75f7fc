package io.intarsia.maintain.system;

import static io.intarsia.maintain.agent.SystemCallException.EBUSY;
import static io.intarsia.maintain.disk.BindMount.isAtOrBelow;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.work.RetryPolicy;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.Fstab;
import io.intarsia.library.guest.MountOrder;
import io.intarsia.library.guest.MountUnits;
import io.intarsia.library.tree.StoredVersion;
import io.intarsia.library.tree.VersionSystems;
import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFile;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.agent.Space;
import io.intarsia.maintain.agent.SystemCallException;
import io.intarsia.maintain.backend.Backend;
import io.intarsia.maintain.disk.BindMount;
import io.intarsia.maintain.disk.LiveDisk;
import io.intarsia.maintain.disk.Part;
import io.intarsia.maintain.disk.SystemParts;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The file systems of a disk, mounted in the guest's own layout. */
final class SystemMounts {
  private static final int MS_BIND = 1 << 12;

  /** Each recursive bind mount can double the number of mounts. */
  private static final int MAX_MOUNTS = 1000;

  /** A process that has just exited may briefly keep a file system busy. */
  private static final RetryPolicy WHILE_BUSY =
      RetryPolicy.upTo(30, e -> e instanceof SystemCallException failure && failure.is(EBUSY))
          .then((_, _) -> LockSupport.parkNanos(Duration.ofMillis(100).toNanos()));

  /** A path without links, empty for the root; a placeholder has no part. */
  record Mounted(String directory, @Nullable Part part, @Nullable BindMount bind) {}

  private final Backend backend;
  private final LiveDisk disk;
  private final MountPlan plan;
  private final boolean isTemporary;
  private final ImageFiles own;
  private final ImageFiles files;
  private final FileSystemHealth health;

  /** The parts that were mounted read-write, by directory. */
  private final Map<String, Part> writable = new LinkedHashMap<>();

  private final List<Mounted> mounted = new ArrayList<>();
  private final Set<String> mountPoints = new HashSet<>();
  private final List<Fstab.Line> unavailable = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /** The changes to a temporary disk need not survive a crash. */
  SystemMounts(Backend backend, LiveDisk disk, MountPlan plan, boolean isTemporary) {
    this.isTemporary = isTemporary;
    this.backend = backend;
    this.disk = disk;
    this.plan = plan;
    this.own = backend.agent().ownFiles();
    this.files = backend.agent().filesBelow(backend.root());
    this.health = new FileSystemHealth(backend, files);
  }

  ImageFiles files() {
    return files;
  }

  /** Outer directories first. */
  List<Mounted> list() {
    return mounted;
  }

  boolean hasMounted(String directory) {
    return mountPoints.contains(directory);
  }

  List<Fstab.Line> unavailable() {
    return unavailable;
  }

  List<String> notes() {
    return notes;
  }

  void mount(StoredVersion version) throws IOException {
    health.begin();
    mount(plan.root(), "", plan.subvolume());
    if (!plan.isSystem()) {
      return;
    }
    List<Fstab.Line> lines = MountUnits.withFstab(new MountedRoot(files));
    Map<Fstab.Line, Part> parts = new LinkedHashMap<>();
    others(version, lines).forEach(other -> parts.put(other.line(), other.part()));
    lines.addAll(parts.keySet());
    for (Fstab.Line line : MountOrder.atBoot(lines)) {
      String directory = resolveDirectory(line.directory());
      Part part = parts.get(line);
      if ("/".equals(directory)) {
        continue;
      }
      if (directory != null && part != null) {
        mountInside(part, line, directory);
      } else if (directory == null || !line.isBind() || !bind(line, directory)) {
        unavailable.add(line);
      }
    }
  }

  private @Nullable String resolveDirectory(String path) throws IOException {
    String raw = RawText.encode(path);
    return raw.startsWith("/") && files.targetType(raw) == FileStatus.DIRECTORY
        ? files.resolve(raw)
        : null;
  }

  /** Returns false if the source is not available. */
  private boolean bind(Fstab.Line line, String target) throws IOException {
    String source = resolveDirectory(line.device());
    if (source == null
        || mounted.size() > MAX_MOUNTS
        || unavailable.stream()
            .anyMatch(other -> isAtOrBelow(source, RawText.encode(other.directory())))) {
      return false;
    }
    if (!source.equals(target)) {
      String prefix = source.equals("/") ? "/" : source + "/";
      List<Mounted> outer = List.copyOf(mounted);
      bind(source, target);
      for (Mounted inner : line.isRecursiveBind() ? outer : List.<Mounted>of()) {
        if (inner.directory.startsWith(prefix) && !isAtOrBelow(source, target)) {
          bind(inner.directory, target + inner.directory.substring(prefix.length() - 1));
        }
      }
      mountPoints.add(line.directory());
    }
    return true;
  }

  private void bind(String source, String target) throws IOException {
    Mounted holder =
        mounted.reversed().stream()
            .filter(each -> isAtOrBelow(source, each.directory))
            .findFirst()
            .orElseThrow();
    own.call(Call.MOUNT, backend.root() + source, backend.root() + target, "", MS_BIND);
    mounted.add(new Mounted(target, holder.part, new BindMount(source, target)));
  }

  private List<SystemParts.Mount> others(StoredVersion version, List<Fstab.Line> lines)
      throws IOException {
    List<SystemParts.Mount> mounts =
        SystemParts.mounts(
            VersionSystems.devices(version, plan.root().name(), lines), lines, plan.parts());
    List<Part> rest = new ArrayList<>(plan.parts());
    mounts.forEach(mount -> rest.remove(mount.part()));
    try (ByteSource table = disk.open(Part.whole(plan.layout()))) {
      mounts.addAll(
          new DiscoverablePartitions(files, table, Math.max(512, plan.layout().sectorBytes()))
              .mounts(lines, rest));
    }
    return mounts;
  }

  /** A part that cannot be mounted is replaced by an empty, read-only directory. */
  private void mountInside(Part part, Fstab.Line line, String directory) throws IOException {
    try {
      mount(part, directory, line.subvolume());
      mountPoints.add(line.directory());
    } catch (LibraryException e) {
      notes.add(line.directory() + " in the image was not mounted: " + e.getMessage());
      own.call(Call.MOUNT, "tmpfs", backend.root() + directory, "tmpfs", PartMount.MS_RDONLY);
      mounted.add(new Mounted(directory, null, null));
      writable.remove(directory);
    }
  }

  private void mount(Part part, String directory, @Nullable String subvolume) throws IOException {
    part.requireNoSnapshot(plan.layout().partitions());
    try {
      PartMount.mount(backend, part, backend.root() + directory, subvolume, isTemporary);
    } catch (LibraryException e) {
      throw backend.agent().hasFailed()
          ? e
          : Part.error(
              part.name() + " cannot be mounted: " + e.getMessage(), List.of(part.details()));
    }
    mounted.add(new Mounted(directory, part, null));
    if (Space.of(files, directory + "/").isReadOnly()) {
      throw Part.error(part.name() + " cannot be mounted read-write", List.of(part.details()));
    }
    writable.put(directory, part);
    if (part.fileSystem().type().startsWith("ext")) {
      recordMountPoint(directory);
    }
  }

  /** ext4 records its mount point when the first file is opened. Later, that would be a change. */
  private void recordMountPoint(String directory) throws IOException {
    String file = files.firstFileBelow(directory);
    if (file != null) {
      files.open(file).close();
    }
  }

  /** Writes all changes to the disk, and throws if a file system has lost any. */
  void sync() throws IOException {
    backend.saveWithoutDriver();
    for (Map.Entry<String, Part> each : writable.entrySet()) {
      health.sync(each.getValue(), each.getKey(), /* isWritable= */ true);
    }
    String device = backend.diskDevice(); // boot loaders write to it
    if (device != null) {
      try (ImageFile whole = own.open("/dev/" + device)) {
        whole.call(Call.FSYNC);
      }
    }
  }

  /** Throws if a file system has failed, even after the unmount. */
  void requireSound() throws LibraryException {
    health.requireSound();
  }

  /** Unmounts everything, even after a failure, and throws if a file system has lost changes. */
  void unmount() throws IOException {
    try (Closeable _ = this::unmountAll) {
      sync();
    }
  }

  /** Remounts read-only first, so a file system is clean even if another namespace holds it. */
  private void unmountAll() throws IOException {
    while (!mounted.isEmpty()) {
      Mounted last = mounted.removeLast();
      String directory = backend.root() + last.directory();
      try (Closeable _ = () -> WHILE_BUSY.run(_ -> own.call(Call.UMOUNT, directory))) {
        if (last.bind() == null) {
          remountReadOnly(last.directory());
        }
      }
    }
  }

  /** That writes the last of the metadata, and so is the last chance for a file system to fail. */
  private void remountReadOnly(String directory) throws IOException {
    Part part = writable.remove(directory);
    int flags = PartMount.MS_REMOUNT | PartMount.MS_RDONLY;
    try {
      WHILE_BUSY.run(_ -> own.call(Call.MOUNT, "", backend.root() + directory, "", flags));
    } catch (SystemCallException e) {
      if (part == null || e.is(EBUSY)) {
        throw e;
      }
      health.fail(part, e.reason());
    }
    if (part != null) {
      health.sync(part, directory, /* isWritable= */ false);
    }
  }
}
