package io.intarsia.library.damage;

import io.intarsia.catalog.Root;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.PackId;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.read.SuspectPacks;
import io.intarsia.store.verify.LossWalk;
import io.intarsia.store.verify.StoreVerifyResult;
import io.intarsia.store.verify.Verify;
import io.intarsia.store.verify.VerifyOptions;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Combines the two sources of knowledge about damage: the marks of the last verification, and the
 * packs in which reads have failed since.
 */
public final class KnownDamage {
  private KnownDamage() {}

  /** The current marks. If reads have found new damage, its effect is determined first. */
  public static DamageMarks of(Workspace workspace) throws IOException {
    DamageMarks marks = stored(workspace);
    try {
      return marks.packs().containsAll(suspects(workspace).list()) ? marks : assess(workspace);
    } catch (StoreException e) {
      return marks; // versions can be listed even if the index is damaged
    }
  }

  /** The packs that are marked as damaged, or in which a read has failed. */
  public static Set<PackId> packs(Workspace workspace) throws IOException {
    // in this order, because a pack is marked before it stops being a suspect
    Set<PackId> packs = new HashSet<>(suspects(workspace).list());
    packs.addAll(stored(workspace).packs());
    return packs;
  }

  /** Saves the result of a verification that has read the {@code verified} packs in full. */
  public static void save(Workspace workspace, DamageMarks marks, Set<PackId> verified)
      throws IOException {
    marks.write(workspace.location(), workspace.keys());
    if (stored(workspace).equals(marks) && workspace.isWritable()) {
      suspects(workspace).remove(verified);
      suspects(workspace).remove(marks.packs());
    }
  }

  /** Marks a version as damaged. Called under the commit lock, before its record is written. */
  public static void mark(Workspace workspace, VersionId version, long lost) throws IOException {
    DamageMarks now = stored(workspace);
    Map<VersionId, Long> versions = new HashMap<>(now.versions());
    versions.put(version, lost);
    new DamageMarks(now.packs(), versions).write(workspace.location(), workspace.keys());
  }

  /** Verifies the {@link #packs}, and marks the versions that need lost data. */
  public static DamageMarks assess(Workspace workspace) throws IOException {
    Set<PackId> suspects = packs(workspace);
    VerifyOptions options = VerifyOptions.quick().withSuspects(suspects).withoutParity();
    List<StoreVerifyResult.Damage> found =
        Verify.run(workspace.location(), workspace.keys(), options, (_, _) -> {}).damaged();
    try (Workspace own = new Workspace(workspace)) {
      List<Root> roots = own.catalog().roots();
      LossWalk walk = LossWalk.of(own.store(), found);
      Map<VersionId, Long> versions = losses(walk, roots);
      Set<PackId> packs = new HashSet<>();
      for (StoreVerifyResult.Damage damage : found) {
        PackId pack = PackLayout.id(damage.file());
        if (pack != null
            && (!damage.isLeftBehind() || damage.lost().stream().anyMatch(walk::isAffected))) {
          packs.add(pack);
        }
      }
      DamageMarks marks = new DamageMarks(packs, versions);
      save(workspace, marks, suspects);
      return marks;
    }
  }

  /** The number of lost chunks and objects of each version that has any. */
  static Map<VersionId, Long> losses(LossWalk walk, List<Root> roots) throws IOException {
    Map<VersionId, Long> versions = new HashMap<>();
    for (Root root : roots) {
      Fingerprint manifest = Fingerprint.read(root.manifest(), 0);
      if (walk.walk(manifest)) {
        versions.merge(root.id(), (long) walk.lostBelow(manifest).size(), Math::max);
      }
    }
    return versions;
  }

  static DamageMarks stored(Workspace workspace) throws IOException {
    return DamageMarks.read(workspace.location(), workspace.keys());
  }

  private static SuspectPacks suspects(Workspace workspace) {
    return new SuspectPacks(workspace.location().blobs());
  }
}
