package io.intarsia.nightly;

import io.intarsia.backup.take.BackupForecast;
import io.intarsia.backup.take.Vm;
import io.intarsia.catalog.AcceptedGaps;
import io.intarsia.command.MirrorAddress;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.nightly.worker.BackupWorker;
import io.intarsia.store.StoreBackend;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The host that the job runs on. The job takes the date from the store, never from here. */
public interface NightlyHost {
  String name();

  /** The VMs that libvirt knows. */
  List<Vm> vms() throws IOException;

  /** The UUIDs of those {@link #vms} that libvirt forgets when they stop. */
  default List<String> transientVms() throws IOException {
    return List.of();
  }

  /** The name under which backups are recorded. It is another host's if libvirt is remote. */
  default String libvirtHostname() throws IOException {
    return name();
  }

  boolean isRunning(Vm vm) throws IOException;

  /** The UUIDs of the VMs that are not shut off. */
  default List<String> runningVms() throws IOException {
    List<String> running = new ArrayList<>();
    for (Vm vm : vms()) {
      if (isRunning(vm)) {
        running.add(vm.uuid());
      }
    }
    return running;
  }

  /** Those of some VMs whose rollback is unfinished, each with the backup that was asked for. */
  default Map<Vm, String> pendingRollbacks(List<Vm> vms) throws IOException {
    return Map.of();
  }

  default String libvirtUri() {
    return "qemu:///system";
  }

  /** The target names of a VM's disks, such as {@code vda}. */
  List<String> diskTargets(Vm vm) throws IOException;

  /** What a backup of a VM would find now. */
  BackupForecast forecast(Vm vm, List<String> excluded) throws IOException;

  /** The gaps that the job's command line accepts. */
  default AcceptedGaps acceptedGaps() {
    return AcceptedGaps.NONE;
  }

  /** Fails if libvirt cannot open one of a stopped VM's disks. */
  default void requireDisks(Vm vm, List<String> excluded) throws IOException {}

  /** Fails if the VM's QEMU cannot enter the directory. */
  default void requireScratchAccess(Vm vm, Path directory) throws IOException {}

  /** A warning if the store shares a disk with one of these VMs, or null. */
  default @Nullable String sharedDisk(List<Vm> vms) {
    return null;
  }

  LibraryServices openStore() throws IOException;

  /** Opens a mirror for reading, until the command ends. */
  default StoreBackend openMirror(MirrorAddress mirror) throws IOException {
    throw new LibraryException("this host cannot open the mirror " + mirror);
  }

  /**
   * Runs a command of Intarsia on the job's store, and returns its exit status.
   *
   * @param timeout the longest time without progress
   * @param out receives the lines of standard output, and {@code err} those of standard error
   */
  int intarsia(List<String> words, Duration timeout, Consumer<String> out, Consumer<String> err)
      throws IOException;

  /** A worker for the job's store. It starts its process when it gets its first task. */
  BackupWorker newWorker();

  /** The earliest time of the next run, if a timer is known. */
  default @Nullable Instant nextRun() {
    return null;
  }

  /** Whether this run is known not to be a scheduled one. */
  default boolean isStartedByHand() {
    return false;
  }

  /** Learns which VMs need cleaning up if the job is killed now. */
  default void setActive(List<Vm> vms) {}
}
