package io.intarsia.nightly;

import io.intarsia.backup.take.ImageName;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.view.AttachedDisks;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.settings.SettingsDraft;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Ties the tables {@code [vm.NAME]} to UUIDs, which the host remembers. A table thus follows a VM
 * that is renamed, and that of a deleted VM is not taken for a typing error.
 */
public final class VmTables {
  private final NightlySettings settings;
  private final List<Vm> defined;
  private final List<Vm> known;
  private final Map<String, String> uuids = new TreeMap<>();
  private final Map<String, Vm> renamed = new LinkedHashMap<>();

  /** The tables whose name has passed to another VM, each with that VM. */
  private final Map<String, Vm> reused = new LinkedHashMap<>();

  /** The tables of deleted VMs, each with the new VM that has its name and no backups to lose. */
  private final Map<String, Vm> inherited = new LinkedHashMap<>();

  public VmTables(
      NightlySettings settings,
      List<Vm> defined,
      List<BackupStatus> listed,
      StoreConnection store) {
    this.settings = settings;
    this.defined = defined;
    this.known = Vm.known(defined, listed);
    try {
      uuids.putAll(new HostState(settings).readMap(suffix()));
    } catch (IOException e) {
      DebugLog.ignored("cannot read the VMs' former names", e); // the store may know them
    }
    for (String table : settings.vmTables()) {
      if (!uuids.containsKey(table) && !listed.isEmpty()) {
        backedUpAs(table, store).ifPresent(vm -> uuids.put(table, vm.uuid()));
      }
      find(defined, table).ifPresent(vm -> uuids.putIfAbsent(table, vm.uuid()));
      listed.stream()
          .filter(vm -> new Vm(vm.uuid(), vm.vm()).is(table))
          .forEach(vm -> uuids.putIfAbsent(table, vm.uuid()));
    }
    update(settings);
    Set<String> backedUp = new HashSet<>();
    listed.forEach(vm -> backedUp.add(vm.uuid()));
    settings.vmTables().forEach(table -> resolve(table, backedUp));
  }

  private static Optional<Vm> find(List<Vm> vms, String word) {
    return vms.stream().filter(vm -> vm.is(word)).findFirst();
  }

  /** A new host remembers nothing, but a VM's former name is still that of an image. */
  private Optional<Vm> backedUpAs(String name, StoreConnection store) {
    String image = ImageName.plain(new Vm("", name));
    try {
      String uuid =
          store.call(library -> {
            var versions = library.versions(image);
            return versions.isEmpty()
                ? ""
                : AttachedDisks.of(library::cat, image).vm(versions.getLast().version());
          });
      return find(defined, uuid).filter(vm -> !ImageName.plain(vm).equals(image));
    } catch (IOException e) {
      DebugLog.ignored("cannot find a VM by its former name", e);
      return Optional.empty();
    }
  }

  private void resolve(String table, Set<String> backedUp) {
    String uuid = uuids.getOrDefault(table, "");
    find(known, uuid).filter(vm -> !vm.is(table)).ifPresent(vm -> renamed.put(table, vm));
    Vm holder = find(known, table).orElse(null);
    if (holder == null || holder.is(uuid)) {
      return;
    }
    if (!defined.contains(holder)) {
      if (renamed.containsKey(table) && uuids.containsValue(holder.uuid())) {
        reused.put(table, holder); // its own table would be merged with this one
      }
    } else if (renamed.containsKey(table) || backedUp.contains(holder.uuid())) {
      reused.put(table, holder);
    } else {
      inherited.put(table, holder);
      if (!settings.tableSkips(table)) { // a skip is reported until the user confirms it
        uuids.put(table, holder.uuid());
      }
    }
  }

  /** Ties new tables to the VMs that have their names, and forgets the tables that are gone. */
  public void update(NightlySettings changed) {
    if (changed.problems().isEmpty()) {
      uuids.keySet().retainAll(Set.copyOf(changed.vmTables()));
    }
    for (String table : changed.vmTables()) {
      find(known, table).ifPresent(vm -> uuids.putIfAbsent(table, vm.uuid()));
    }
  }

  /** The VMs of this host, and those that only the store knows. */
  public List<Vm> known() {
    return known;
  }

  /**
   * Corrects the names of the tables that may mean the VMs with these names or UUIDs, and confirms
   * the tables that they inherited.
   *
   * @param onlyRemoves whether settings are only removed, which leaves a deleted VM's table its
   *     name
   */
  public void rename(SettingsDraft draft, List<String> words, boolean onlyRemoves)
      throws LibraryException {
    for (Map.Entry<String, Vm> table : reused.entrySet()) {
      Vm owner = renamed.getOrDefault(table.getKey(), table.getValue());
      boolean isRemoval = !renamed.containsKey(table.getKey()) && onlyRemoves;
      if (!isRemoval
          && words.stream().anyMatch(word -> owner.is(word) || table.getValue().is(word))
          && !draft.renameTable(table.getKey(), new Vm(owner.uuid(), owner.uuid()))) {
        throw new LibraryException(
            "the settings for '%s' may mean two VMs; move them to [vm.%s] in %s by hand if they are for '%s'"
                .formatted(table.getKey(), owner.uuid(), draft.path(), owner.name()));
      }
    }
    inherited.forEach((table, vm) -> {
      if (words.stream().anyMatch(vm::is)) {
        uuids.put(table, vm.uuid());
      }
    });
    update(draft.settings());
    for (Map.Entry<String, Vm> table : renamed.entrySet()) {
      if (!reused.containsKey(table.getKey()) && words.stream().anyMatch(table.getValue()::is)) {
        draft.renameTable(table.getKey(), table.getValue());
      }
    }
  }

  /** Applies the tables of renamed VMs. Reused names come first, to free them for the others. */
  public void follow() {
    reused.forEach(
        (table, holder) -> settings.distrust(table, renamed.getOrDefault(table, holder), holder));
    renamed.forEach((table, vm) -> {
      if (!reused.containsKey(table)) {
        settings.follow(table, vm);
      }
    });
  }

  /** Applies the tables of renamed VMs, and reports those that are inherited or match no VM. */
  public void check() {
    inherited.keySet().forEach(settings::warnOfInheritance);
    follow();
    settings.checkSkipped(defined);
    settings.checkVms(known, uuids.keySet());
  }

  private String suffix() {
    return "." + UUID.nameUUIDFromBytes(settings.job().getBytes(StandardCharsets.UTF_8)) + ".names";
  }

  public void remember(Consumer<String> warnings) {
    try {
      new HostState(settings).writeMap(suffix(), uuids);
    } catch (IOException e) {
      warnings.accept(
          "cannot remember the VMs' names, so their settings would not follow a rename: "
              + Failure.of(e).message());
    }
  }
}
