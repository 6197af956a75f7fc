package io.intarsia.formats.partition.ldm;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The disks of one group that are present, and the newest of their databases. */
final class DiskGroup {
  private final Map<DynamicDisk, Long> sequences = new LinkedHashMap<>();
  private Database newest;

  /**
   * Whether disks that were changed apart from each other have reached the same sequence number.
   */
  private boolean isDisputed;

  DiskGroup(Database first) {
    this.newest = first;
  }

  void add(DynamicDisk disk, Database database) {
    sequences.put(disk, database.sequence());
    if (database.sequence() > newest.sequence()) {
      newest = database;
      isDisputed = false;
    } else if (database.sequence() == newest.sequence() && !database.equals(newest)) {
      isDisputed = true;
    }
  }

  Database database() {
    return newest;
  }

  /** The disks by UUID. Of several with one UUID, the newest is chosen. */
  Map<String, DynamicDisk> disks() {
    Map<String, DynamicDisk> disks = new LinkedHashMap<>();
    for (DynamicDisk disk : sequences.keySet()) {
      disks.merge(disk.id(), disk, (first, _) -> isCurrent(first) ? first : disk);
    }
    return disks;
  }

  /** The disks that no data may be read from, with the reasons. */
  Map<DynamicDisk, String> problems() {
    Map<DynamicDisk, String> problems = new LinkedHashMap<>();
    for (DynamicDisk disk : sequences.keySet()) {
      String problem = problem(disk);
      if (problem != null) {
        problems.put(disk, problem);
      }
    }
    return problems;
  }

  private @Nullable String problem(DynamicDisk disk) {
    if (!isCurrent(disk)) {
      return "it is out of date; another disk of its group has a newer database";
    }
    if (isDisputed) {
      return "the disks of its group have conflicting databases";
    }
    if (sequences.keySet().stream()
            .filter(each -> each.id().equals(disk.id()) && isCurrent(each))
            .count()
        > 1) {
      return "another disk has the same UUID";
    }
    return newest.disks().containsValue(disk.id()) ? null : "its database does not list it";
  }

  private boolean isCurrent(DynamicDisk disk) {
    return Long.valueOf(newest.sequence()).equals(sequences.get(disk));
  }
}
