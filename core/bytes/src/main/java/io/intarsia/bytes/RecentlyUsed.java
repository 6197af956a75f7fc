package io.intarsia.bytes;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** An LRU cache, bounded by total weight. Thread-safe. */
public final class RecentlyUsed<K, V> {
  private final long limit;
  private final ToLongFunction<V> weight;
  private final Map<K, V> values = new LinkedHashMap<>(16, 0.75f, true);
  private long sum;

  /** A single value may exceed the limit. */
  public RecentlyUsed(long limit, ToLongFunction<V> weight) {
    this.limit = limit;
    this.weight = weight;
  }

  /** Limits the number of values. */
  public RecentlyUsed(int limit) {
    this(limit, _ -> 1);
  }

  @FunctionalInterface
  public interface Loader<V, E extends Exception> {
    V load() throws E;
  }

  /** The value of a key. Two threads may load it at once; one of the two values is kept. */
  public <E extends Exception> V get(K key, Loader<V, E> loader) throws E {
    V known = known(key);
    if (known != null) {
      return known;
    }
    V loaded = loader.load();
    put(key, loaded);
    return loaded;
  }

  /** The value of a key if it is there. */
  public synchronized @Nullable V known(K key) {
    return values.get(key);
  }

  public synchronized void put(K key, V value) {
    forget(key);
    values.put(key, value);
    sum += weight.applyAsLong(value);
    Iterator<V> eldest = values.values().iterator();
    while (sum > limit && values.size() > 1) {
      sum -= weight.applyAsLong(eldest.next());
      eldest.remove();
    }
  }

  public synchronized void forget(K key) {
    V dropped = values.remove(key);
    if (dropped != null) {
      sum -= weight.applyAsLong(dropped);
    }
  }
}
