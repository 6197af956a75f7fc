package io.intarsia.boot.probe;

import io.intarsia.boot.qemu.JsonChannel;
import io.intarsia.library.host.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;

/**
 * Asks the guest agent for the system's state until closed. The agent can answer early in the boot
 * and in emergency mode, so its answer alone proves little.
 */
final class AgentMonitor implements AutoCloseable {
  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  enum State {
    SILENT,
    STARTING,
    RUNNING,
    EMERGENCY,
    /** The agent answers, but may not run commands, or the guest has no systemd. */
    OPAQUE
  }

  private final JsonChannel agent;
  private final Thread thread;
  private volatile State state = State.SILENT;

  AgentMonitor(JsonChannel agent) {
    this.agent = agent;
    this.thread = Thread.ofPlatform().daemon().name("guest-agent").unstarted(this::watch);
    thread.start();
  }

  State state() {
    return state;
  }

  private void watch() {
    try {
      for (long round = 1; ; round++) {
        String id = Long.toString(round);
        if (agent.call(
                "guest-sync", "\"id\":" + id, REPLY_TIMEOUT, r -> r.text("return").equals(id))
            != null) {
          state = queryState();
        }
        Thread.sleep(POLL_INTERVAL.multipliedBy(2));
      }
    } catch (IOException | InterruptedException e) {
      // The test is over.
    }
  }

  private State queryState() throws IOException, InterruptedException {
    Json started =
        agent.call(
            "guest-exec",
            "\"path\":\"systemctl\",\"arg\":[\"is-system-running\"],\"capture-output\":true",
            REPLY_TIMEOUT);
    if (started == null) {
      return State.STARTING;
    }
    String pid = started.text("return/pid");
    while (pid.matches("[0-9]{1,10}")) {
      Thread.sleep(POLL_INTERVAL);
      Json status = agent.call("guest-exec-status", "\"pid\":" + pid, REPLY_TIMEOUT);
      if (status == null) {
        return State.STARTING;
      } else if (!status.text("return/exited").equals("false")) {
        return parse(status.text("return/out-data"));
      }
    }
    return State.OPAQUE;
  }

  private static State parse(String base64) {
    try {
      return switch (new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8)
          .strip()) {
        case "running", "degraded" -> State.RUNNING;
        case "maintenance" -> State.EMERGENCY;
        case "initializing", "starting", "stopping" -> State.STARTING;
        default -> State.OPAQUE;
      };
    } catch (IllegalArgumentException e) {
      return State.OPAQUE;
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
