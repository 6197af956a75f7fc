package io.intarsia.library.transfer;

import io.intarsia.library.defaults.History;
import io.intarsia.library.status.ImageOptions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A version that can be sent.
 *
 * @param similar the ids of versions that share much data with it, most similar first; the receiver
 *     is asked which of them it has
 * @param options those of its image; null if none were ever saved
 * @param history null if the sender does not tell it
 */
public record Offer(
    SentVersion version,
    List<String> similar,
    @Nullable ImageOptions options,
    @Nullable History history) {
  public Offer {
    similar = List.copyOf(similar);
  }
}
