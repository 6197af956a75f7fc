package io.intarsia.live.move;

import java.time.Duration;

/**
 * The time limits of forwarding and hand-overs.
 *
 * @param inUse how long a request waits for another host's client to leave. libvirt ends a
 *     migration's source just after it has resumed the destination
 * @param settle how long a client must stay before its disks follow it
 * @param hold how long a first hand-over may hold requests
 * @param retry the pause after a first failure
 * @param detach how long a VM must do without one of its disks before that leaves its group
 */
public record MoveTiming(
    Duration inUse, Duration settle, Duration hold, Duration retry, Duration detach) {
  public static final MoveTiming DEFAULT =
      new MoveTiming(
          Duration.ofSeconds(60),
          Duration.ofSeconds(1),
          Duration.ofSeconds(4),
          Duration.ofSeconds(2),
          Duration.ofSeconds(10));
}
