package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.Batch;
import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Places the scratch files in which QEMU saves what the guest overwrites during a backup. A guest
 * write fails if its scratch file cannot grow, so the space is checked first and then watched.
 */
final class ScratchSpace {
  private static final long MIB = 1 << 20;

  /** With less free space than this, a backup begins only if all of the disks would fit. */
  private static final long MIN_FREE_BYTES = 2048 * MIB;

  /** Covers what a guest on fast storage can overwrite while the job is being aborted. */
  private static final long MAX_RESERVE_BYTES = 4096 * MIB;

  private final LockedVm vm;
  private final @Nullable Path requested;
  private final Batch.Reply<String> blockStats;
  private final Map<VmDisk, Path> files = new HashMap<>();
  private @Nullable EncryptedScratch encrypted;
  private @Nullable String whyPlain;

  /**
   * @param requested the user's choice of directory, or null
   * @param batch takes the query for the disks' sizes
   */
  ScratchSpace(LockedVm vm, @Nullable Path requested, Batch batch) {
    this.blockStats = batch.add("domstats", "--block", vm.uuid());
    this.vm = vm;
    this.requested = requested == null ? null : requested.toAbsolutePath();
  }

  /**
   * Chooses a directory for each disk, and has the guard watch it.
   *
   * @throws LibraryException if there is too little space
   */
  void reserve() throws IOException {
    deleteFiles();
    if (!vm.isRunning()) {
      // Without a guest, the files stay empty.
      vm.disks().forEach(disk -> files.put(disk, file(vm.directory(), disk)));
      return;
    }
    Map<String, Long> capacities = capacities();
    Map<FileStore, Long> needed = new LinkedHashMap<>();
    Map<FileStore, Path> directories = new HashMap<>();
    for (VmDisk disk : vm.disks()) {
      // At worst the guest overwrites everything, and the file needs some qcow2 metadata.
      long capacity = capacities.getOrDefault(disk.target(), MIN_FREE_BYTES);
      long worstCase = capacity + capacity / 64 + MIB;
      Path directory = choose(disk, worstCase);
      files.put(disk, file(directory, disk));
      needed.merge(Files.getFileStore(directory), worstCase, Long::sum);
      directories.put(Files.getFileStore(directory), directory);
    }
    for (Map.Entry<FileStore, Long> each : needed.entrySet()) {
      Path directory = Objects.requireNonNull(directories.get(each.getKey()));
      long free = each.getKey().getUsableSpace();
      long required = Math.min(MIN_FREE_BYTES, each.getValue());
      if (free < required) {
        throw new LibraryException(
            "not enough free space for QEMU's scratch files in %s: %s MiB free, %s MiB needed;"
                    .formatted(directory, free / MIB, Math.ceilDiv(required, MIB))
                + " choose another directory with --scratch");
      }
      vm.guard().watch(directory, Math.min(MAX_RESERVE_BYTES, free / 2));
    }
    if (vm.disks().stream().anyMatch(VmDisk::isEncrypted)) {
      encrypt(capacities);
    }
  }

  private void encrypt(Map<String, Long> capacities) throws IOException {
    EncryptedScratch creator = new EncryptedScratch(vm.virsh(), vm.vm());
    encrypted = creator;
    try {
      for (VmDisk disk : vm.disks()) {
        Long capacity = capacities.get(disk.target());
        if (capacity == null) {
          throw new LibvirtException("the size of " + disk.target() + " is unknown");
        }
        creator.create(disk, file(disk), capacity);
      }
      creator.defineSecret();
    } catch (LibvirtException e) {
      DebugLog.ignored("cannot encrypt the scratch files", e);
      whyPlain = e.getMessage();
      release();
    }
  }

  /** Whether the files exist already, because libvirt is not to create them. */
  boolean isEncrypted() {
    return encrypted != null;
  }

  /** Why encryption was needed but failed, or null. */
  @Nullable String whyPlain() {
    return whyPlain;
  }

  /** The first writable candidate with space for the worst case, or else the one with the most. */
  private Path choose(VmDisk disk, long worstCaseBytes) throws IOException {
    Path best = null;
    long bestFree = -1;
    for (Path directory : candidates(disk)) {
      long free =
          canCreate(file(directory, disk)) ? Files.getFileStore(directory).getUsableSpace() : -1;
      if (free >= worstCaseBytes + MIN_FREE_BYTES) {
        return directory;
      }
      if (free > bestFree) {
        best = directory;
        bestFree = free;
      }
    }
    if (best == null) {
      throw new LibraryException(
          "cannot create a scratch file in "
              + candidates(disk).getFirst()
              + "; choose a writable directory with --scratch");
    }
    return best;
  }

  private List<Path> candidates(VmDisk disk) {
    if (requested != null) {
      return List.of(requested);
    }
    List<Path> candidates = new ArrayList<>();
    if (disk.file() != null) {
      candidates.add(disk.file().resolveSibling(""));
    }
    candidates.add(vm.directory());
    candidates.add(new Directories(vm.virsh().uri(), System.getenv()).images());
    return candidates;
  }

  /** Permissions alone do not reveal a read-only mount, a quota or root_squash. */
  private static boolean canCreate(Path file) {
    try {
      Files.delete(Files.createFile(file));
      return !file.toString().contains("\n"); // the guard reads lines
    } catch (IOException e) {
      return false;
    }
  }

  /** The virtual size of each disk, by target. */
  private Map<String, Long> capacities() throws IOException {
    Properties stats = new Properties();
    for (String line : blockStats.get().lines().toList()) {
      String[] pair = line.strip().split("=", 2);
      stats.setProperty(pair[0], pair[pair.length - 1]);
    }
    Map<String, Long> capacities = new HashMap<>();
    for (int i = 0; stats.containsKey("block." + i + ".name"); i++) {
      String capacity = stats.getProperty("block." + i + ".capacity");
      if (capacity != null) {
        capacities.put(stats.getProperty("block." + i + ".name"), Long.valueOf(capacity));
      }
    }
    return capacities;
  }

  private Path file(Path directory, VmDisk disk) {
    return directory.resolve("intarsia-" + vm.vm().uuid() + "-" + disk.target() + ".scratch");
  }

  private Path file(VmDisk disk) {
    return Objects.requireNonNull(files.get(disk));
  }

  /** Fills in the {@code scratch} element of a disk, after {@link #reserve}. */
  void describe(VmDisk disk, Xml element) {
    element.set("file", file(disk).toString());
    if (encrypted != null && disk.isEncrypted()) {
      encrypted.describe(element);
    }
  }

  /** Deletes the files and their key. */
  void release() throws IOException {
    if (encrypted != null) {
      encrypted.undefineSecret();
      encrypted = null;
    }
    deleteFiles();
  }

  /** libvirt leaves the files behind if it could not end a job itself. */
  void deleteFiles() throws IOException {
    for (VmDisk disk : vm.disks()) {
      for (Path directory : vm.isRunning() ? candidates(disk) : List.of(vm.directory())) {
        if (Files.exists(file(directory, disk))) {
          Files.deleteIfExists(file(directory, disk));
        }
      }
    }
  }
}
