package io.intarsia.backup.libvirt;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.host.Json;
import java.io.IOException;
import java.util.List;

/**
 * The QMP monitor of a running VM, reached through libvirt. libvirt marks the VM as tainted
 * ("custom-monitor") from the first command until the VM stops.
 */
public record Monitor(Virsh virsh, String uuid) {

  /**
   * Runs a command and returns its result.
   *
   * @param arguments the members of its {@code arguments} object, with single quotes
   * @throws LibvirtException if libvirt or QEMU refuses it
   */
  public Json run(String command, String arguments) throws IOException {
    return result(command, virsh.run(words(command, arguments)));
  }

  /** Like {@link #run}, as part of a batch. */
  public Batch.Reply<Json> add(Batch batch, String command, String arguments) {
    Batch.Reply<String> reply = batch.add(words(command, arguments));
    return () -> result(command, reply.get());
  }

  private String[] words(String command, String arguments) {
    DebugLog.event("QMP command {}", DebugLog.name(command));
    String request = "{'execute':'" + command + "','arguments':{" + arguments + "}}";
    return new String[] {"qemu-monitor-command", uuid, request.replace('\'', '"')};
  }

  private static Json result(String command, String output) throws IOException {
    Json reply = Json.parse(output);
    // virsh exits with 0 even if QEMU replies with an error.
    if (!reply.members().containsKey("return")) {
      throw new LibvirtException("QEMU refused " + command + ": " + reply.text("error/desc"));
    }
    return reply.at("return");
  }

  public static String action(String command, String arguments) {
    return "{'type':'" + command + "','data':{" + arguments + "}}";
  }

  /** Runs all of the actions or none. */
  public void transaction(List<String> actions) throws IOException {
    if (!actions.isEmpty()) {
      run("transaction", actions(actions));
    }
  }

  /** The arguments of a transaction. */
  public static String actions(List<String> actions) {
    return "'actions':[" + String.join(",", actions) + "]";
  }

  public Batch.Reply<Json> nodes(Batch batch) {
    return add(batch, "query-named-block-nodes", "'flat':true");
  }

  /**
   * Activates the disks of a paused VM. From QEMU 10 on, a VM that was restored from a saved state
   * keeps them inactive until it resumes, and no backup can begin.
   *
   * @return whether any was inactive
   */
  public boolean activateDisks() throws IOException {
    // In the state "postmigrate" the disks belong to another host.
    if (nodes(new Batch(virsh)).get().elements().stream()
            .noneMatch(node -> node.text("active").equals("false"))
        || !run("query-status", "").text("status").equals("paused")) {
      return false;
    }
    run("blockdev-set-active", "'active':true");
    return true;
  }
}
