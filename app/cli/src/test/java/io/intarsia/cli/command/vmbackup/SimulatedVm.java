package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Library;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What a simulation knows to be true of one VM and its backups. */
final class SimulatedVm {
  static final int CHUNK_BYTES = 4096;

  /**
   * @param generation how often the guest had changed the disk that was backed up
   * @param night the true date
   */
  record Backup(int generation, int night) {}

  final String name;
  final NavigableMap<Integer, Backup> backups = new TreeMap<>();
  final Set<Integer> protectedVersions = new TreeSet<>();
  List<Integer> present = List.of();
  int host;
  boolean isRunning = true;

  /** The generation of the disk on each host; 0 where the VM is not defined. */
  final int[] generations = new int[2];

  /** The generation of the newest backup that is known to be intact. */
  int newestIntact;

  SimulatedVm(String name, int host) {
    this.name = name;
    this.host = host;
    generations[host] = 1;
  }

  /** One chunk changes with every generation, and the other with every tenth. */
  byte[] disk(int generation) {
    byte[] disk = new byte[2 * CHUNK_BYTES];
    byte[] chunk = new byte[CHUNK_BYTES];
    for (int i = 0; i < 2; i++) {
      new Random(((long) name.hashCode() << 24) + (i == 0 ? generation : -generation / 10))
          .nextBytes(chunk);
      System.arraycopy(chunk, 0, disk, i * CHUNK_BYTES, CHUNK_BYTES);
    }
    return disk;
  }

  List<VersionSummary> versions(Library library) throws IOException {
    try {
      return library.versions(name);
    } catch (NoSuchVersionException e) {
      return List.of();
    }
  }

  /** Learns what a host's job has added, and returns the versions that it has removed. */
  List<Integer> observe(Library library, int fromHost, int night) throws IOException {
    List<Integer> removed = new ArrayList<>(present);
    present = versions(library).stream().map(VersionSummary::version).toList();
    removed.removeAll(present);
    for (int number : present) {
      if (!backups.containsKey(number)) {
        int generation = generations[fromHost];
        assertThat(backups.values())
            .as("%s@%d is a stale copy", name, number)
            .allMatch(earlier -> earlier.generation() <= generation);
        backups.put(number, new Backup(generation, night));
        newestIntact = generation;
      }
    }
    return removed;
  }

  Backup backup(int number) {
    return Objects.requireNonNull(backups.get(number));
  }

  /** Whether a version can be read. If it can, it must have the disk that was backed up. */
  boolean restores(Library library, int number) {
    ByteArrayOutputStream read = new ByteArrayOutputStream();
    try {
      ImageReference version = new ImageReference(name, number);
      library.checkOut(
          CheckOutRequest.builder(version).disk(0).verify(true).build(), read, Progress.none());
    } catch (IOException e) {
      return false;
    }
    assertThat(read.toByteArray())
        .as("%s@%d", name, number)
        .isEqualTo(disk(backup(number).generation()));
    return true;
  }

  /** The generation of the newest backup that restores; 0 if none does. */
  int newestRestorable(Library library) {
    return present.reversed().stream()
        .filter(number -> restores(library, number))
        .mapToInt(number -> backup(number).generation())
        .findFirst()
        .orElse(0);
  }
}
