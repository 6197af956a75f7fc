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
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Repairs a store's packs from parity, without needing its keys. Blocks gc meanwhile. */
public record StoreParity(StoreBackend location) {
  /** Checks and repairs the chosen packs, and returns the outcome for each file. */
  public Map<String, Outcome> heal(Predicate<PackId> chosen, StoreProgress progress)
      throws IOException {
    Map<String, Outcome> outcomes = new LinkedHashMap<>();
    run(
        chosen,
        /* readsParity= */ true,
        progress,
        (raw, file) -> outcomes.put(file, PackParity.heal(raw, file, true)));
    return outcomes;
  }

  /** Writes or replaces the parity of the chosen packs, which must be intact. */
  public void writeParity(Predicate<PackId> chosen, StoreProgress progress) throws IOException {
    run(chosen, /* readsParity= */ false, progress, PackParity::writeParity);
  }

  private interface Work {
    void run(BlobStore raw, String file) throws IOException;
  }

  private void run(Predicate<PackId> chosen, boolean readsParity, StoreProgress progress, Work work)
      throws IOException {
    Coordination coordination = location.coordination();
    try (Session session = coordination.begin();
        var _ = coordination.lock(Coordination.Lock.GC)) {
      BlobStore raw = location.originals(session.name()).forScan();
      PackScan scan = new PackScan(raw, chosen, readsParity);
      long all = scan.bytes();
      long done = 0;
      for (PackId pack : scan.packs()) {
        scan.reach(pack);
        for (String file : scan.files(pack)) {
          done += Blobs.sizeIfPresent(raw, file);
          try {
            work.run(raw, file);
          } catch (NoSuchFileException e) {
            // deleted by a failed check-in
          }
          progress.reached(done, Math.max(done, all));
        }
      }
    }
  }

  /** The pack stored in a file, whose name may contain a key epoch. */
  public static @Nullable PackId pack(String file) {
    PackId plain = PackLayout.id(file);
    return plain != null ? plain : PackLayout.id(file.replaceFirst("\\.[0-9]+\\.pack$", ".pack"));
  }

  /** The parity file that protects a pack's file. */
  public static String parityOf(String pack) {
    return ParityFile.key(pack);
  }
}
