package io.intarsia.backup.libvirt;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.host.Json;
import java.io.IOException;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;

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
  public JsonNode run(String command, String arguments) throws IOException {
    return result(command, virsh.run(words(command, arguments)));
  }

  /** Like {@link #run}, as part of a batch. */
  public Batch.Reply<JsonNode> add(Batch batch, String command, String arguments) {
    Batch.Reply<String> reply = batch.add(words(command, arguments));
    return () -> result(command, reply.get());
  }

  private String[] words(String command, String arguments) {
    DebugLog.event("QMP command {}", DebugLog.name(command));
    String request = "{'execute':'" + command + "','arguments':{" + arguments + "}}";
    return new String[] {"qemu-monitor-command", uuid, request.replace('\'', '"')};
  }

  private static JsonNode result(String command, String output) throws IOException {
    JsonNode reply = Json.parse(output);
    // virsh exits with 0 even if QEMU replies with an error.
    if (!reply.has("return")) {
      throw new LibvirtException(
          "QEMU refused " + command + ": " + reply.at("/error/desc").asString(""));
    }
    return reply.path("return");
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

  public Batch.Reply<JsonNode> nodes(Batch batch) {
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
    if (nodes(new Batch(virsh))
            .get()
            .valueStream()
            .noneMatch(node -> node.path("active").equals(BooleanNode.FALSE))
        || !run("query-status", "").path("status").asString("").equals("paused")) {
      return false;
    }
    run("blockdev-set-active", "'active':true");
    return true;
  }
}
