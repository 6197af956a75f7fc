package io.intarsia.live.move;

import io.intarsia.live.WriterHost;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The hosts whose clients wait for a live image, in the order in which they first asked. A VM that
 * has migrated keeps its place even while it makes no request. Thread-safe.
 */
final class Claims {
  /** The id of no host, which therefore comes after all claims. */
  static final String NOBODY = "";

  /** Unlike the right to write, a claim may expire. */
  private static final Duration SILENCE = Duration.ofSeconds(30);

  /** A waiting node asks twice a second. */
  private static final Duration RECENT = Duration.ofSeconds(5);

  private final MoveContext node;
  private final long origin;
  private final Map<String, Claim> byHost = new LinkedHashMap<>();

  private record Claim(WriterHost host, long askedNanos) {
    boolean isOlderThan(Duration age) {
      return System.nanoTime() - askedNanos > age.toNanos();
    }
  }

  Claims(MoveContext node, long origin) {
    this.node = node;
    this.origin = origin;
  }

  /** Puts a host at the end of the line, or renews its claim. */
  synchronized void add(WriterHost host) {
    byHost.put(host.host(), new Claim(host, System.nanoTime()));
  }

  synchronized void remove(String host) {
    byHost.remove(host);
  }

  synchronized boolean has(String host) {
    return byHost.containsKey(host);
  }

  /** The hosts that are ahead of one; all of them if it has no claim. */
  List<WriterHost> before(String host) {
    return claimsBefore(host).stream().map(Claim::host).toList();
  }

  private synchronized List<Claim> claimsBefore(String host) {
    return byHost.values().stream().takeWhile(claim -> !claim.host.host().equals(host)).toList();
  }

  /** Whether another host is still asking. */
  synchronized boolean isActive() {
    return byHost.values().stream()
        .anyMatch(claim -> !node.isThis(claim.host) && !claim.isOlderThan(RECENT));
  }

  /**
   * Asks the other hosts ahead of one for their clients, and drops the claims that have ended.
   * Returns false if one of the remaining hosts did not answer.
   */
  boolean confirmBefore(String host) throws IOException {
    boolean isConfirmed = true;
    for (Claim claim : claimsBefore(host)) {
      ClientPoll answer =
          node.isThis(claim.host) ? ClientPoll.PRESENT : ClientPoll.of(node, claim.host, origin);
      if (answer == ClientPoll.ABSENT
          || (answer == ClientPoll.UNANSWERED
              && (claim.isOlderThan(SILENCE) || node.isGone(claim.host)))) {
        dropUnlessRenewed(claim);
      } else if (answer == ClientPoll.UNANSWERED) {
        isConfirmed = false;
      }
    }
    return isConfirmed;
  }

  void confirmAll() throws IOException {
    confirmBefore(NOBODY);
  }

  private synchronized void dropUnlessRenewed(Claim claim) {
    byHost.remove(claim.host.host(), claim);
  }
}
