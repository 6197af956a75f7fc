package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.Batch;
import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Monitor;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.host.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The dirty bitmaps in a QEMU process, as they were when the backup started. Bitmaps added here
 * exist only in QEMU's memory. See docs/internals/formats/backup.md for why no write is missed.
 */
record DirtyBitmaps(LockedVm vm, List<Json> devices, List<Json> nodes) {
  private static final long MIN_GRANULARITY_BYTES = 4096;

  /** Larger disks get a coarser granularity, which limits a bitmap to 32 MiB. */
  private static final long MAX_BITS = 1L << 28;

  static Batch.Reply<DirtyBitmaps> query(LockedVm vm, Batch batch) {
    Batch.Reply<Json> devices = vm.monitor().add(batch, "query-block", "");
    Batch.Reply<Json> nodes = vm.monitor().nodes(batch);
    return () -> new DirtyBitmaps(vm, devices.get().elements(), nodes.get().elements());
  }

  /** For a backup that does not use the monitor: no disk is known. */
  static DirtyBitmaps none(LockedVm vm) {
    return new DirtyBitmaps(vm, List.of(), List.of());
  }

  /** QEMU's description of the node that the guest writes to; empty if it is not found. */
  Json topNode(VmDisk disk) {
    String alias = vm.element(disk).get("alias", "name");
    for (Json device : devices) {
      String path = device.text("qdev");
      if (path.equals(alias) || (path + "/").startsWith("/machine/peripheral/" + alias + "/")) {
        return device.at("inserted");
      }
    }
    return Json.EMPTY;
  }

  private String nodeName(VmDisk disk) {
    return topNode(disk).text("node-name");
  }

  boolean canTrack(VmDisk disk) {
    return disk.whyUntrackable() == null && !nodeName(disk).isEmpty();
  }

  /** The bitmaps on a disk's top node that have recorded every write since they were added. */
  Set<String> intact(VmDisk disk) {
    return nodes.stream()
        .filter(node -> node.text("node-name").equals(nodeName(disk)))
        .flatMap(node -> node.at("dirty-bitmaps").elements().stream())
        .filter(each -> each.text("recording").equals("true"))
        .filter(each -> !each.text("inconsistent").equals("true"))
        .map(each -> each.text("name"))
        .collect(Collectors.toSet());
  }

  /**
   * Adds a bitmap to some disks, and removes stale ones from all nodes.
   *
   * @param isOurs selects this store's bitmaps by name
   * @param needed for each disk, the bitmap that this backup reads
   */
  void start(String name, List<VmDisk> disks, Predicate<String> isOurs, Map<VmDisk, String> needed)
      throws IOException {
    List<String> keep = removals(needed);
    List<String> actions = new ArrayList<>();
    for (Json node : nodes) {
      for (Json bitmap : node.at("dirty-bitmaps").elements()) {
        if (isOurs.test(bitmap.text("name")) && !bitmap.text("busy").equals("true")) {
          actions.add(removal(node.text("node-name"), bitmap.text("name")));
        }
      }
    }
    actions.removeAll(keep);
    disks.forEach(disk -> actions.add(addition(nodeName(disk), name, disk, false)));
    vm.monitor().transaction(actions);
  }

  /**
   * Copies a disk's bitmap to the scratch node of a running job, and exports that node over NBD
   * under the copy's name. The original keeps recording. The copy and the export end with the job.
   */
  void export(VmDisk disk, String bitmap, String scratchNode, String copy) throws IOException {
    List<String> copying =
        List.of(
            addition(scratchNode, copy, disk, true),
            Monitor.action(
                "block-dirty-bitmap-merge",
                "'node':'%s','target':'%s','bitmaps':[{'node':'%s','name':'%s'}]"
                    .formatted(scratchNode, copy, nodeName(disk), bitmap)));
    Monitor monitor = vm.monitor();
    Batch batch = new Batch(vm.virsh());
    Batch.Reply<Json> copied = monitor.add(batch, "transaction", Monitor.actions(copying));
    // Without the copy, QEMU refuses the export too.
    Batch.Reply<Json> exported =
        monitor.add(
            batch,
            "block-export-add",
            "'type':'nbd','id':'%1$s','name':'%1$s','node-name':'%2$s','bitmaps':['%1$s']"
                .formatted(copy, scratchNode));
    copied.get();
    exported.get();
  }

  void remove(Map<VmDisk, String> bitmaps) throws IOException {
    try {
      vm.monitor().transaction(removals(bitmaps));
    } catch (LibvirtException e) {
      DebugLog.ignored("cannot remove dirty bitmaps", e);
      // They were deleted with the VM or the disk. If not, the next backup removes them.
    }
  }

  private List<String> removals(Map<VmDisk, String> bitmaps) {
    return bitmaps.entrySet().stream()
        .map(each -> removal(nodeName(each.getKey()), each.getValue()))
        .toList();
  }

  private static String removal(String node, String name) {
    return Monitor.action(
        "block-dirty-bitmap-remove", "'node':'%s','name':'%s'".formatted(node, name));
  }

  private String addition(String node, String name, VmDisk disk, boolean disabled) {
    long sizeBytes = Long.parseLong(topNode(disk).text("image/virtual-size"));
    long granularity = MIN_GRANULARITY_BYTES;
    while (sizeBytes / granularity > MAX_BITS) {
      granularity *= 2;
    }
    return Monitor.action(
        "block-dirty-bitmap-add",
        "'node':'%s','name':'%s','granularity':%s,'persistent':false,'disabled':%s"
            .formatted(node, name, granularity, disabled));
  }
}
