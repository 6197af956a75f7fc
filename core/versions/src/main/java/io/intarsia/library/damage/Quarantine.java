package io.intarsia.library.damage;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Root;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.PackId;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.MissingChunkException;
import io.intarsia.store.heal.StoreParity;
import io.intarsia.store.index.Index;
import io.intarsia.store.index.IndexView;
import io.intarsia.store.repair.Restoration;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.verify.LossWalk;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps new versions from depending on known damage. Damaged packs are retired before a version is
 * stored, so that their lost chunks count as unknown and are stored again. Unlike {@code repair},
 * this condemns a pack only when no version needs anything that was lost from it. See
 * docs/internals/formats/damage.md.
 */
public final class Quarantine {
  /** Each attempt after the first follows the discovery of more damage. */
  private static final int MAX_ATTEMPTS = 8;

  private final Workspace workspace;
  private final DamageMarks marks;

  private Quarantine(Workspace workspace, DamageMarks marks) {
    this.workspace = workspace;
    this.marks = marks;
  }

  /** Stores a version. It must call {@link #requireCurrent} under the commit lock. */
  @FunctionalInterface
  public interface Attempt<T> {
    T run(Quarantine quarantine) throws IOException;
  }

  /** Looks for lost chunks, and puts those that it finds. */
  @FunctionalInterface
  public interface Search {
    void run(Workspace workspace, Restoration restoration, List<Root> damaged) throws IOException;
  }

  /** Stores a version, and starts over if more damage is found in the meantime. */
  public static <T> T storing(Workspace workspace, Attempt<T> attempt) throws IOException {
    for (int number = 1; ; number++) {
      Quarantine quarantine = prepare(workspace);
      try {
        return attempt.run(quarantine);
      } catch (IOException e) {
        if (number == MAX_ATTEMPTS || !quarantine.isWorthRetrying(e)) {
          throw e;
        }
        DebugLog.retry("stored data is damaged", e);
      }
    }
  }

  /** Repairs damaged packs from parity, and retires those that remain damaged. */
  public static Quarantine prepare(Workspace workspace) throws IOException {
    Set<PackId> packs = KnownDamage.packs(workspace);
    DamageMarks marks = KnownDamage.stored(workspace);
    if (packs.isEmpty() && marks.equals(DamageMarks.NONE)) {
      return new Quarantine(workspace, marks);
    }
    workspace.store().requireWritable();
    IndexView view = workspace.store().parts().index().refresh();
    boolean isNew =
        !marks.packs().containsAll(packs) || inUse(view, packs).stream().anyMatch(view::isLive);
    if (isNew) {
      new StoreParity(workspace.location()).heal(packs::contains, (_, _) -> {});
      KnownDamage.assess(workspace);
    }
    marks = resolve(workspace, (_, _, _) -> {});
    workspace.reopenStore();
    return new Quarantine(workspace, marks);
  }

  /**
   * Retires and salvages the marked packs, and condemns them if all marked versions are then
   * complete. Returns the remaining marks.
   */
  public static DamageMarks resolve(Workspace workspace, Search search) throws IOException {
    DamageMarks marks = KnownDamage.stored(workspace);
    if (marks.equals(DamageMarks.NONE)) {
      return marks;
    }
    try (Workspace own = new Workspace(workspace)) {
      Set<PackId> packs = inUse(own.store().parts().index().view(), marks.packs());
      try (Restoration restoration = Restoration.begin(own.store(), packs)) {
        restoration.salvage();
        List<Root> roots = own.caughtUp(own.records()).roots();
        List<Root> marked = roots.stream().filter(root -> marks.lost(root.id()) > 0).toList();
        search.run(own, restoration, marked);
        Map<VersionId, Long> versions = KnownDamage.losses(restoration.walk(_ -> null), marked);
        if (versions.isEmpty() && !packs.isEmpty()) {
          versions = KnownDamage.losses(restoration.walk(_ -> null), roots);
        }
        if (versions.isEmpty()) {
          restoration.finish(true);
        }
        return replace(
            own, marks, new DamageMarks(versions.isEmpty() ? Set.of() : packs, versions));
      }
    }
  }

  /** Saves new marks, but never drops those that another process has added in the meantime. */
  private static DamageMarks replace(Workspace workspace, DamageMarks before, DamageMarks after)
      throws IOException {
    try (var _ = workspace.location().coordination().lock(Coordination.Lock.COMMIT)) {
      DamageMarks now = KnownDamage.stored(workspace);
      if (!before.packs().containsAll(now.packs())) {
        return after;
      }
      Map<VersionId, Long> versions = new HashMap<>(now.versions());
      versions.keySet().removeAll(before.versions().keySet());
      versions.putAll(after.versions());
      DamageMarks merged = new DamageMarks(after.packs(), versions);
      KnownDamage.save(workspace, merged, before.packs());
      return merged;
    }
  }

  private static Set<PackId> inUse(IndexView view, Set<PackId> packs) throws DamagedException {
    Set<PackId> used = new HashSet<>(packs);
    used.retainAll(Index.covered(view));
    used.removeIf(view::isCondemned);
    return used;
  }

  /** Whether an error, or one of its causes, says that stored data is damaged or missing. */
  public static boolean isDamage(@Nullable Throwable error) {
    return error != null
        && (error instanceof DamagedException
            || error instanceof MissingChunkException
            || isDamage(error.getCause()));
  }

  private boolean isWorthRetrying(IOException error) {
    try {
      // A chunk that is in no pack leaves no suspect pack behind.
      return !isCurrent()
          || (isDamage(error)
              && !marks
                  .versions()
                  .keySet()
                  .containsAll(KnownDamage.assess(workspace).versions().keySet()));
    } catch (IOException e) {
      error.addSuppressed(e);
      return false;
    }
  }

  /** Whether no more damaged packs have been found since this was prepared. */
  public boolean isCurrent() throws IOException {
    return marks.packs().containsAll(KnownDamage.packs(workspace));
  }

  /** Fails unless this {@link #isCurrent is current}. */
  public void requireCurrent() throws IOException {
    if (!isCurrent()) {
      throw new LibraryException(
          "cannot store the version: damaged pack files were found in the store; run 'intarsia"
              + " repair' and try again");
    }
  }

  /** Whether the version with this hexadecimal manifest fingerprint is known to be damaged. */
  public boolean isDamaged(String id) throws IOException {
    return !marks.versions().isEmpty()
        && workspace.catalog().roots().stream()
            .anyMatch(root ->
                marks.lost(root.id()) > 0
                    && Fingerprint.read(root.manifest(), 0).toHex().equalsIgnoreCase(id));
  }

  /** The number of lost chunks and objects that a manifest needs. */
  public long lost(Fingerprint manifest) throws IOException {
    if (marks.equals(DamageMarks.NONE)) {
      return 0;
    }
    LossWalk walk = LossWalk.without(workspace.store(), marks.packs());
    return walk.walk(manifest) ? walk.lostBelow(manifest).size() : 0;
  }

  /** Marks a version as damaged. Called under the commit lock, before its record is written. */
  public void mark(VersionId version, long lost) throws IOException {
    KnownDamage.mark(workspace, version, lost);
  }
}
