package io.intarsia.library.checkin.unchanged;

import io.intarsia.library.checkin.plan.FileNames;
import io.intarsia.library.manifest.DirectoryEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Selects the stored entries whose names equal new names, or differ from them only in digits. */
final class Predecessors {
  private final Set<byte[]> names;
  private final Set<Integer> fuzzyHashes = new HashSet<>();
  private final List<DirectoryEntry> exact = new ArrayList<>();
  private final Map<Integer, DirectoryEntry> fuzzy = new HashMap<>();

  /** The set must compare the contents of the names. */
  Predecessors(Set<byte[]> names) {
    this.names = names;
    names.forEach(name -> fuzzyHashes.add(FileNames.fuzzyHash(name)));
  }

  void offer(DirectoryEntry entry) {
    int hash = FileNames.fuzzyHash(entry.name());
    if (fuzzyHashes.contains(hash)) {
      fuzzy.put(hash, entry);
      if (names.contains(entry.name())) {
        exact.add(entry);
      }
    }
  }

  List<DirectoryEntry> entries() {
    return Stream.concat(exact.stream(), fuzzy.values().stream()).toList();
  }
}
