package io.intarsia.library.transfer;

import java.util.List;

/**
 * A version that can be sent.
 *
 * @param similar the ids of versions that share much data with it, most similar first; the receiver
 *     is asked which of them it has
 * @param exactBases whether the sender chooses only delta bases that are identical in every store.
 *     Releases up to 0.6.0 also choose objects whose attributes the receiver may lack.
 */
public record Offer(SentVersion version, List<String> similar, boolean exactBases) {
  public Offer {
    similar = List.copyOf(similar);
  }
}
