package io.intarsia.boot.probe;

import io.intarsia.boot.login.Deadline;
import io.intarsia.boot.qemu.JsonChannel;
import io.intarsia.bytes.work.Waits;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;

/**
 * Asks the guest agent for the system's state until closed. The guest agent can answer early in the
 * boot and in emergency mode, so its answer alone proves little.
 */
final class GuestAgentMonitor implements AutoCloseable {
  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration STATE_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  enum State {
    SILENT,
    STARTING,
    RUNNING,
    EMERGENCY,
    /** The guest agent answers, but may not run commands, or the guest has no systemd. */
    OPAQUE
  }

  private final JsonChannel agent;
  private final Thread thread;
  private volatile State state = State.SILENT;
  private long round;

  GuestAgentMonitor(JsonChannel agent) {
    this.agent = agent;
    this.thread = Thread.ofPlatform().daemon().name("guest-agent").unstarted(this::watch);
    thread.start();
  }

  State state() {
    return state;
  }

  boolean runsCommands() {
    State now = state;
    return now == State.STARTING || now == State.RUNNING;
  }

  /** Runs a shell script, and returns its standard output; null if it did not finish. */
  synchronized @Nullable String output(String script, Deadline deadline) throws IOException {
    String input = Base64.getEncoder().encodeToString(script.getBytes(StandardCharsets.UTF_8));
    try {
      return synchronize()
          ? execute("\"path\":\"/bin/sh\",\"input-data\":\"" + input + "\"", deadline)
          : null;
    } catch (EOFException e) {
      return null; // QEMU's monitor reports why
    }
  }

  private void watch() {
    try {
      while (true) {
        updateState();
        Thread.sleep(POLL_INTERVAL.multipliedBy(2));
      }
    } catch (IOException | InterruptedException e) {
      // The test is over.
    }
  }

  private synchronized void updateState() throws IOException {
    if (synchronize()) {
      String output =
          execute(
              "\"path\":\"systemctl\",\"arg\":[\"is-system-running\"]",
              Deadline.after(STATE_TIMEOUT));
      state = output == null ? State.STARTING : parse(output);
    }
  }

  /** Skips late replies to earlier commands. Returns whether the guest agent answers. */
  private boolean synchronize() throws IOException {
    String id = Long.toString(++round);
    return agent.call(
            "guest-sync",
            "\"id\":" + id,
            REPLY_TIMEOUT,
            r -> r.path("return").asString("").equals(id))
        != null;
  }

  /** Returns a program's output, which is empty if the guest agent refuses; null on a timeout. */
  private @Nullable String execute(String arguments, Deadline deadline) throws IOException {
    JsonNode started =
        agent.call("guest-exec", arguments + ",\"capture-output\":true", REPLY_TIMEOUT);
    if (started == null) {
      return null;
    }
    String pid = started.at("/return/pid").asString("");
    if (!pid.matches("[0-9]{1,10}")) {
      return "";
    }
    while (!deadline.hasPassed()) {
      Waits.await("the guest agent", () -> Thread.sleep(POLL_INTERVAL));
      JsonNode status = agent.call("guest-exec-status", "\"pid\":" + pid, REPLY_TIMEOUT);
      if (status == null) {
        return null;
      } else if (!status.at("/return/exited").equals(BooleanNode.FALSE)) {
        return decode(status.at("/return/out-data").asString(""));
      }
    }
    return null;
  }

  private static String decode(String base64) {
    try {
      return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      return "";
    }
  }

  private static State parse(String output) {
    return switch (output.strip()) {
      case "running", "degraded" -> State.RUNNING;
      case "maintenance" -> State.EMERGENCY;
      case "initializing", "starting", "stopping" -> State.STARTING;
      default -> State.OPAQUE;
    };
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
