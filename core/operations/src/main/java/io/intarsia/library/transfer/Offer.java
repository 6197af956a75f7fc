package io.intarsia.library.transfer;

import java.util.List;

/**
 * A version that can be sent.
 *
 * @param similar the ids of versions that share much data with it, most similar first; the receiver
 *     is asked which of them it has
 */
public record Offer(SentVersion version, List<String> similar) {
  public Offer {
    similar = List.copyOf(similar);
  }
}
