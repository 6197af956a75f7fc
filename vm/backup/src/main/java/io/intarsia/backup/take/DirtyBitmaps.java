package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.Batch;
import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Monitor;
import io.intarsia.bytes.debug.DebugLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The dirty bitmaps in a QEMU process, as they were when the backup started. Bitmaps added here
 * exist only in QEMU's memory. See docs/internals/formats/backup.md for why no write is missed.
 */
record DirtyBitmaps(LockedVm vm, JsonNode devices, JsonNode nodes) {
  private static final long MIN_GRANULARITY_BYTES = 4096;

  /** Larger disks get a coarser granularity, which limits a bitmap to 32 MiB. */
  private static final long MAX_BITS = 1L << 28;

  static Batch.Reply<DirtyBitmaps> query(LockedVm vm, Batch batch) {
    Batch.Reply<JsonNode> devices = vm.monitor().add(batch, "query-block", "");
    Batch.Reply<JsonNode> nodes = vm.monitor().nodes(batch);
    return () -> new DirtyBitmaps(vm, devices.get(), nodes.get());
  }

  /** For a backup that does not use the monitor: no disk is known. */
  static DirtyBitmaps none(LockedVm vm) {
    return new DirtyBitmaps(vm, MissingNode.getInstance(), MissingNode.getInstance());
  }

  /** QEMU's description of the node that the guest writes to; empty if it is not found. */
  JsonNode topNode(VmDisk disk) {
    String alias = vm.element(disk).get("alias", "name");
    for (JsonNode device : devices) {
      String path = device.path("qdev").asString("");
      if (path.equals(alias) || (path + "/").startsWith("/machine/peripheral/" + alias + "/")) {
        return device.path("inserted");
      }
    }
    return MissingNode.getInstance();
  }

  private String nodeName(VmDisk disk) {
    return topNode(disk).path("node-name").asString("");
  }

  boolean canTrack(VmDisk disk) {
    return disk.whyUntrackable() == null && !nodeName(disk).isEmpty();
  }

  /** The bitmaps on a disk's top node that have recorded every write since they were added. */
  Set<String> intact(VmDisk disk) {
    return nodes
        .valueStream()
        .filter(node -> node.path("node-name").asString("").equals(nodeName(disk)))
        .flatMap(node -> node.path("dirty-bitmaps").valueStream())
        .filter(each -> each.path("recording").asBoolean(false))
        .filter(each -> !each.path("inconsistent").asBoolean(false))
        .map(each -> each.path("name").asString(""))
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
    for (JsonNode node : nodes) {
      for (JsonNode bitmap : node.path("dirty-bitmaps")) {
        if (isOurs.test(bitmap.path("name").asString(""))
            && !bitmap.path("busy").asBoolean(false)) {
          actions.add(
              removal(node.path("node-name").asString(""), bitmap.path("name").asString("")));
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
    Batch.Reply<JsonNode> copied = monitor.add(batch, "transaction", Monitor.actions(copying));
    // Without the copy, QEMU refuses the export too.
    Batch.Reply<JsonNode> exported =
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
    long sizeBytes = topNode(disk).at("/image/virtual-size").longValue();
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
