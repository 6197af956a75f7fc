package io.intarsia.library.transfer;

import io.intarsia.library.status.ImageOptions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A version that can be sent.
 *
 * @param similar the ids of versions that share much data with it, most similar first; the receiver
 *     is asked which of them it has
 * @param options those of its image; null if none were ever saved
 */
public record Offer(SentVersion version, List<String> similar, @Nullable ImageOptions options) {
  public Offer {
    similar = List.copyOf(similar);
  }
}
