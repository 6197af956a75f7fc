package io.intarsia.library.publish;

import io.intarsia.library.manifest.Texts;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The URLs that releases up to 0.8.0 published. They keep serving the exact disk, with its free
 * blocks. Public ones outlive their publication, because a later one has the same URLs.
 */
final class ExactLinks {
  /** {@code name} is empty for a secret link, and {@code hash} for a public one. */
  private record Address(long image, String name, String hash) {
    static Address of(long image, String name, String hash) {
      return new Address(image, hash.isEmpty() ? name : "", hash);
    }
  }

  private final Map<Address, Set<Long>> versions = new LinkedHashMap<>();

  Set<Long> of(long image, String name, String hash) {
    return versions.getOrDefault(Address.of(image, name, hash), Set.of());
  }

  void add(long image, String name, String hash, Collection<Long> numbers) {
    versions.computeIfAbsent(Address.of(image, name, hash), _ -> new TreeSet<>()).addAll(numbers);
  }

  /** Forgets the secret links that have ended. */
  void retainFor(List<Entry> all) {
    Set<String> hashes = new HashSet<>(Set.of(""));
    all.forEach(each -> hashes.add(each.hash));
    versions.keySet().removeIf(each -> !hashes.contains(each.hash));
  }

  boolean isEmpty() {
    return versions.isEmpty();
  }

  void write(BodyWriter body) {
    body.varint(versions.size());
    versions.forEach((address, numbers) -> {
      Texts.write(body.varint(address.image), address.name);
      Texts.write(body, address.hash);
      body.varint(numbers.size());
      numbers.forEach(body::varint);
    });
  }

  void read(BodyReader body) throws InvalidObjectException {
    for (int left = body.count(Integer.MAX_VALUE, 4); left > 0; left--) {
      add(
          body.varint(Long.MAX_VALUE),
          Texts.read(body),
          Texts.read(body),
          body.list(Integer.MAX_VALUE, 1, () -> body.varint(Long.MAX_VALUE)));
    }
  }
}
