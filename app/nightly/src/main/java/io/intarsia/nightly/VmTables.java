package io.intarsia.nightly;

import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Ties the tables {@code [vm.NAME]} to UUIDs, which the host remembers. A table thus follows a VM
 * that is renamed, and that of a deleted VM is not taken for a typing error.
 */
public final class VmTables {
  private static final String SUFFIX = ".names";

  private final NightlySettings settings;
  private final List<Vm> defined;
  private final List<Vm> known;
  private final Map<String, String> uuids = new TreeMap<>();

  public VmTables(NightlySettings settings, List<Vm> defined, List<BackupStatus> listed) {
    this.settings = settings;
    this.defined = defined;
    this.known = Vm.known(defined, listed);
    try {
      uuids.putAll(new HostState(settings).readMap(SUFFIX));
    } catch (IOException e) {
      DebugLog.ignored("cannot read the VMs' former names", e); // their tables then count as wrong
    }
    for (String table : settings.vmTables()) {
      listed.stream()
          .filter(vm -> new Vm(vm.uuid(), vm.vm()).is(table))
          .forEach(vm -> uuids.putIfAbsent(table, vm.uuid()));
      defined.stream().filter(vm -> vm.is(table)).forEach(vm -> uuids.put(table, vm.uuid()));
    }
  }

  /** The same VMs, for changed settings. */
  public VmTables with(NightlySettings changed) {
    return new VmTables(changed, defined, List.of());
  }

  /** The VMs of this host, and those that only the store knows. */
  public List<Vm> known() {
    return known;
  }

  /** The tables that have a former name of a VM. */
  public Map<String, Vm> renamed() {
    Map<String, Vm> renamed = new LinkedHashMap<>();
    for (String table : settings.vmTables()) {
      known.stream()
          .filter(vm -> vm.uuid().equals(uuids.get(table)) && !vm.is(table))
          .forEach(vm -> renamed.put(table, vm));
    }
    return renamed;
  }

  /** Applies the tables of renamed VMs, and reports those that match no VM. */
  public void check() {
    renamed().forEach(settings::follow);
    settings.checkSkipped(defined);
    settings.checkVms(known, uuids.keySet());
  }

  public void remember(Consumer<String> warnings) {
    try {
      new HostState(settings).writeMap(SUFFIX, uuids);
    } catch (IOException e) {
      warnings.accept(
          "cannot remember the VMs' names, so their settings would not follow a rename: "
              + Failure.of(e).message());
    }
  }
}
