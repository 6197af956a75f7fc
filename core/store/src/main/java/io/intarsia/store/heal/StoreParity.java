package io.intarsia.store.heal;

import io.intarsia.store.PackId;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreProgress;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.heal.PackParity.Outcome;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.Session;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Repairs a store's packs from parity, without needing its keys. Blocks gc meanwhile. */
public record StoreParity(StoreBackend location) {
  /** Checks and repairs the chosen packs, and returns the outcome for each file. */
  public Map<String, Outcome> heal(Predicate<PackId> chosen, StoreProgress progress)
      throws IOException {
    Map<String, Outcome> outcomes = new LinkedHashMap<>();
    run(chosen, progress, (raw, file) -> outcomes.put(file, PackParity.heal(raw, file, true)));
    return outcomes;
  }

  /** Writes or replaces the parity of the chosen packs, which must be intact. */
  public void writeParity(Predicate<PackId> chosen, StoreProgress progress) throws IOException {
    run(chosen, progress, PackParity::writeParity);
  }

  private interface Work {
    void run(BlobStore raw, String file) throws IOException;
  }

  private void run(Predicate<PackId> chosen, StoreProgress progress, Work work) throws IOException {
    Coordination coordination = location.coordination();
    try (Session session = coordination.begin();
        var _ = coordination.lock(Coordination.Lock.GC)) {
      BlobStore raw = location.originals(session.name());
      List<String> files = new ArrayList<>();
      long all = 0;
      for (String file : raw.list(PackLayout.PREFIX)) {
        PackId id = pack(file);
        if (id != null && chosen.test(id)) {
          files.add(file);
          all += Blobs.sizeIfPresent(raw, file);
        }
      }
      long done = 0;
      for (String file : files) {
        long size = Blobs.sizeIfPresent(raw, file);
        try {
          work.run(raw, file);
        } catch (NoSuchFileException e) {
          // deleted by a failed check-in
        }
        done += size;
        progress.reached(done, Math.max(done, all));
      }
    }
  }

  /** The pack stored in a file, whose name may contain a key epoch. */
  public static @Nullable PackId pack(String file) {
    return PackLayout.id(file.replaceFirst("\\.[0-9]+\\.pack$", ".pack"));
  }

  /** The parity file that protects a pack's file. */
  public static String parityOf(String pack) {
    return ParityFile.key(pack);
  }
}
