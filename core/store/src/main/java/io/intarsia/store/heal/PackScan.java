package io.intarsia.store.heal;

import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.store.PackId;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.pack.PackFile;
import io.intarsia.store.pack.PackLayout;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A pass over packs in the order of their IDs. If they are remote, it downloads the next ones ahead
 * of their turn: small files whole, and the tables of the others. Not thread-safe.
 */
public final class PackScan {
  /** Enough to keep all download threads busy, and few enough to fit in a small cache. */
  private static final int PACKS_AHEAD = 16;

  private static final int PARITY_HEAD_BYTES = 16 << 10;

  private final BlobStore raw;
  private final boolean readsParity;

  /** A pack has two files while it is being re-encrypted. */
  private final NavigableMap<PackId, List<String>> files = new TreeMap<>();

  private @Nullable PackId next;
  private int ahead;

  /**
   * Lists the chosen packs.
   *
   * @param raw a view from {@link BlobStore#forScan}, through which the caller reads them
   */
  public PackScan(BlobStore raw, Predicate<PackId> chosen, boolean readsParity) throws IOException {
    this.raw = raw;
    this.readsParity = readsParity;
    for (String file : raw.list(PackLayout.PREFIX)) {
      PackId pack = StoreParity.pack(file);
      if (pack != null && chosen.test(pack)) {
        files.computeIfAbsent(pack, _ -> new ArrayList<>(1)).add(file);
      }
    }
    this.next = files.isEmpty() ? null : files.firstKey();
  }

  public SortedSet<PackId> packs() {
    return files.navigableKeySet();
  }

  /** The raw files of a pack; none if it was not listed. */
  public List<String> files(PackId pack) {
    return files.getOrDefault(pack, List.of());
  }

  /** The total length of the packs' files. */
  public long bytes() throws IOException {
    long bytes = 0;
    for (List<String> ofPack : files.values()) {
      for (String file : ofPack) {
        bytes += Blobs.sizeIfPresent(raw, file);
      }
    }
    return bytes;
  }

  /** Call this once for each pack, before reading it. */
  public void reach(PackId pack) throws IOException {
    while (next != null && ahead < PACKS_AHEAD) {
      next = announce(files(next)) ? files.higherKey(next) : null;
      ahead++;
    }
    if (files.containsKey(pack)) {
      ahead--;
    }
  }

  /** Returns false if the files are local. */
  private boolean announce(List<String> ofPack) throws IOException {
    for (String file : ofPack) {
      try (Blob pack = raw.open(file)) {
        if (!pack.isRemote()) {
          return false;
        }
        PackFile.prefetchTable(pack);
        if (readsParity) {
          try (Blob parity = raw.open(ParityFile.key(file))) {
            parity.willNeed(RangeList.of(0, PARITY_HEAD_BYTES));
          }
        }
      } catch (NoSuchFileException | StoreException e) {
        DebugLog.ignored("cannot download a file ahead of its turn", e);
      }
    }
    return true;
  }
}
