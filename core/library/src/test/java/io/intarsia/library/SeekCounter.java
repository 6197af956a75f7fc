package io.intarsia.library;

import io.intarsia.bytes.RangeList;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.pack.PackLayout;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** Counts the seeks of a disk that holds a store's packs, below an initially empty page cache. */
final class SeekCounter {
  private static final int PAGE_BYTES = 4096;

  private final Map<String, BitSet> cached = new HashMap<>();
  private String lastPack = "";
  private int lastPage;
  private int seeks;
  private long bytes;

  StoreBackend observe(Path store) {
    return wrap(StoreBackend.class, StoreBackend.of(store), "");
  }

  /** The moves to another pack, or backwards. */
  synchronized int seeks() {
    return seeks;
  }

  synchronized long bytes() {
    return bytes;
  }

  private <T> T wrap(Class<T> type, T real, String key) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, args) -> {
              if (real instanceof Blob && method.getName().equals("read")) {
                read(key, (long) args[0], (long) args[0] + (int) args[3]);
              } else if (method.getName().equals("willNeed")) {
                ((RangeList) args[0]).visit(0, Long.MAX_VALUE, (from, to) -> read(key, from, to));
              }
              try {
                Object result = method.invoke(real, args);
                if (result instanceof Blob pack
                    && args[0] instanceof String name
                    && PackLayout.id(name) != null) {
                  return wrap(Blob.class, pack, name);
                }
                return result instanceof BlobStore blobs
                    ? wrap(BlobStore.class, blobs, "")
                    : result;
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              }
            }));
  }

  private synchronized void read(String pack, long from, long to) {
    BitSet pages = cached.computeIfAbsent(pack, _ -> new BitSet());
    for (int page = (int) (from / PAGE_BYTES); page < Math.ceilDiv(to, PAGE_BYTES); page++) {
      if (!pages.get(page)) {
        pages.set(page);
        bytes += PAGE_BYTES;
        seeks += pack.equals(lastPack) && page > lastPage ? 0 : 1;
        lastPack = pack;
        lastPage = page;
      }
    }
  }
}
