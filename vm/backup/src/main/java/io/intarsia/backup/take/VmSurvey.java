package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.Batch;
import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Monitor;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.bytes.debug.DebugLog;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A VM's disks, as libvirt and QEMU report them.
 *
 * @param state its live XML, or its definition if it is stopped
 * @param definition its persistent XML
 * @param foreign see {@link ForeignDisks}
 */
record VmSurvey(Xml state, Xml definition, Map<String, String> foreign) {
  /**
   * @param mayTaint whether to use QEMU's monitor even if nobody has yet. If nobody has, and there
   *     are no custom arguments, libvirt knows all disks
   */
  static VmSurvey of(Virsh virsh, Vm vm, boolean mayTaint) throws IOException {
    Xml state = Xml.parse(virsh.run("dumpxml", vm.uuid()));
    if (state.get("id").isEmpty()) {
      return new VmSurvey(state, state, ForeignDisks.of(state));
    }
    Monitor monitor = new Monitor(virsh, vm.uuid());
    Batch batch = new Batch(virsh);
    Batch.Reply<String> persistent = batch.add("dumpxml", "--inactive", vm.uuid());
    Batch.Reply<JsonNode> query =
        mayTaint ? monitor.add(batch, "query-block", "") : queryIfTainted(monitor, batch);

    JsonNode backends = MissingNode.getInstance();
    try {
      backends = query.get();
    } catch (LibvirtException e) {
      DebugLog.ignored("cannot ask QEMU for its disks", e); // then nobody can add one that way
    }
    return new VmSurvey(state, Xml.parse(persistent.get()), ForeignDisks.of(state, backends));
  }

  private static Batch.Reply<JsonNode> queryIfTainted(Monitor monitor, Batch batch) {
    Batch.Reply<String> info = batch.add("dominfo", monitor.uuid());
    return () ->
        info.get().contains("tainted: custom")
            ? monitor.run("query-block", "")
            : MissingNode.getInstance();
  }

  boolean isRunning() {
    return !state.get("id").isEmpty();
  }

  /** The names by which the disks can be excluded. */
  List<String> diskNames() {
    Stream<String> targets =
        Stream.of(state, definition)
            .flatMap(domain -> VmDisk.elements(domain).stream())
            .map(disk -> disk.get("target", "dev"));
    return Stream.concat(targets, foreign.keySet().stream()).distinct().toList();
  }
}
