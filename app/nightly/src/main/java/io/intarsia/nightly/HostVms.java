package io.intarsia.nightly;

import io.intarsia.backup.take.OtherHost;
import io.intarsia.backup.take.Vm;
import io.intarsia.command.lifecycle.DueTimes;
import io.intarsia.command.lifecycle.VmLife;
import io.intarsia.command.lifecycle.VmLife.Presence;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Joins what libvirt, the settings and the store know into each VM's life cycle. */
public record HostVms(NightlySettings settings, @Nullable Libvirt libvirt, DueTimes due) {
  /**
   * @param running the UUIDs of the VMs that are not shut off
   */
  public record Libvirt(String hostname, List<Vm> defined, List<String> running) {
    public static Libvirt of(NightlyHost host, List<Vm> defined) throws IOException {
      return new Libvirt(host.libvirtHostname(), defined, host.runningVms());
    }
  }

  /**
   * The VMs of this host, then the others in the backup list, then those that only have backups.
   *
   * @param unlisted the names of the last kind, by UUID
   * @param timer gives the job's first run after a time; null if the recorded runs decide
   */
  public List<VmLife> lives(
      List<BackupStatus> listed,
      Map<String, String> unlisted,
      @Nullable Function<Instant, @Nullable Instant> timer)
      throws IOException {
    Map<String, BackupStatus> statuses = new LinkedHashMap<>();
    listed.forEach(
        each -> statuses.merge(each.uuid(), each, (a, b) -> b.tried().isAfter(a.tried()) ? b : a));
    Map<String, String> names = new LinkedHashMap<>();
    if (libvirt != null) {
      libvirt.defined().forEach(vm -> names.put(vm.uuid(), vm.name()));
    }
    statuses.forEach((uuid, status) -> names.putIfAbsent(uuid, status.vm()));
    unlisted.forEach(names::putIfAbsent);
    Map<String, Presence> presences = presences();
    List<VmLife> lives = new ArrayList<>();
    names.forEach((uuid, name) -> {
      Presence presence =
          libvirt == null ? Presence.UNKNOWN : presences.getOrDefault(uuid, Presence.ABSENT);
      lives.add(life(new Vm(uuid, name), presence, statuses.get(uuid), timer));
    });
    return lives;
  }

  private Map<String, Presence> presences() throws IOException {
    Map<String, Presence> presences = new HashMap<>();
    if (libvirt != null) {
      new HostState(settings).transientVms().forEach(uuid -> presences.put(uuid, Presence.ENDED));
      libvirt.defined().forEach(vm -> presences.put(vm.uuid(), Presence.STOPPED));
      libvirt.running().forEach(uuid -> presences.put(uuid, Presence.RUNNING));
    }
    return presences;
  }

  private VmLife life(
      Vm vm,
      Presence presence,
      @Nullable BackupStatus status,
      @Nullable Function<Instant, @Nullable Instant> timer) {
    boolean isForeign =
        status != null
            && libvirt != null
            && (!OtherHost.isSame(status.host(), libvirt.hostname())
                || (presence == Presence.STOPPED && OtherHost.isDisowned(status)));
    boolean isSkipped = settings.isOn(Key.SKIP, vm);
    Duration maxAge = null;
    if (settings.isSet(Key.MAX_AGE, vm)) {
      maxAge = settings.of(vm).maxAge();
    } else if (timer != null
        && status != null
        && !isForeign
        && !isSkipped
        && presence != Presence.ABSENT) {
      Instant since = DueTimes.since(status);
      maxAge = DueTimes.maxAge(since, () -> timer.apply(since), DueTimes.now(status));
    }
    return VmLife.of(
        vm.uuid(),
        vm.name(),
        new VmLife.OnHost(presence, isSkipped, isForeign, maxAge),
        status,
        due);
  }
}
