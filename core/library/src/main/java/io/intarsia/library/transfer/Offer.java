package io.intarsia.library.transfer;

import java.util.List;

/**
 * A version that can be sent.
 *
 * @param similar ids of versions that share much with it, the most similar first: the receiver is
 *     asked which of them it has
 */
public record Offer(SentVersion version, List<String> similar) {
  public Offer {
    similar = List.copyOf(similar);
  }
}
