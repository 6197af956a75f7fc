package io.intarsia.remote.user;

import io.intarsia.remote.account.AccessToken;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The service file {@code tokens}.
 *
 * @param all newest last
 */
public record StoredTokens(List<Entry> all) {
  static final StoredTokens NONE = new StoredTokens(List.of());

  /**
   * A token.
   *
   * @param hash SHA-256 of its secret, which is random and so needs no slow hash
   */
  public record Entry(AccessToken token, byte[] hash) {}

  public @Nullable AccessToken find(byte[] hash) {
    return all.stream()
        .filter(entry -> Arrays.equals(entry.hash, hash))
        .map(Entry::token)
        .findFirst()
        .orElse(null);
  }

  StoredTokens with(Entry entry) {
    List<Entry> more = new ArrayList<>(all);
    more.add(entry);
    return new StoredTokens(more);
  }

  StoredTokens without(Predicate<AccessToken> ended) {
    return new StoredTokens(all.stream().filter(entry -> !ended.test(entry.token)).toList());
  }

  /** Returns a copy with one token changed. */
  public StoredTokens changed(String id, UnaryOperator<AccessToken> change) {
    return new StoredTokens(
        all.stream()
            .map(entry ->
                entry.token.id().equals(id)
                    ? new Entry(change.apply(entry.token), entry.hash)
                    : entry)
            .toList());
  }
}
