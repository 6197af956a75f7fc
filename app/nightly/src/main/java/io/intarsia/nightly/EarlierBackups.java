package io.intarsia.nightly;

import io.intarsia.backup.take.ImageName;
import io.intarsia.backup.take.OtherHost;
import io.intarsia.backup.take.Vm;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupDescription;
import io.intarsia.library.history.LogEntry;
import io.intarsia.library.history.VersionSummary;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Looks up where the stored backups of VMs came from, and caches the answers. */
final class EarlierBackups {
  private final StoreConnection store;
  private final Map<Vm, List<String>> origins = new HashMap<>();

  /** By {@code NAME@V}. */
  private final Map<String, Instant> arrivals = new HashMap<>();

  EarlierBackups(StoreConnection store) {
    this.store = store;
  }

  /** The hosts that took them. */
  List<String> hosts(Vm vm) throws IOException {
    List<String> hosts = origins.get(vm);
    if (hosts == null) {
      hosts = store.call(library -> OtherHost.origins(library, vm));
      origins.put(vm, hosts);
    }
    return hosts;
  }

  /** Whether any was pushed or pulled into the store, and so is dated before its arrival. */
  boolean wereReceived(Vm vm) throws IOException {
    return !hosts(vm).isEmpty()
        && store.call(library -> {
          if (arrivals.isEmpty()) {
            readArrivals(library);
          }
          return library.versions(ImageName.of(library, vm)).stream().anyMatch(this::wasReceived);
        });
  }

  private void readArrivals(LibraryServices library) throws IOException {
    for (LogEntry each : library.log(null, null)) {
      if (each.action().equals("checkin") && each.time() != null) {
        arrivals.put(each.image() + "@" + each.version(), Instant.parse(each.time()));
      }
    }
  }

  private boolean wasReceived(VersionSummary version) {
    Instant arrival = arrivals.getOrDefault(version.image() + "@" + version.version(), Instant.MIN);
    return BackupDescription.isBackup(version.message())
        && Instant.parse(version.created()).isBefore(arrival);
  }
}
