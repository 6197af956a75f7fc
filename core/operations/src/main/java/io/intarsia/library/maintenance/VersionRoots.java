package io.intarsia.library.maintenance;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.LiveBase;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.catalog.Root;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.history.RemovedVersions;
import io.intarsia.library.service.ManifestCopies;
import io.intarsia.library.workspace.Hold;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.gc.RootsSource;
import io.intarsia.store.verify.LossWalk;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The roots for garbage collection as of the newest record: the manifests of all existing versions,
 * of the versions that back live images, and of removed versions that are retained.
 */
final class VersionRoots implements RootsSource {
  private final Workspace workspace;
  private final Set<VersionId> without;
  private final RemovedVersions removals;
  private boolean keepsRemoved;
  private @Nullable LossWalk losses;
  private Set<Fingerprint> kept = Set.of();

  VersionRoots(Workspace workspace) {
    this(workspace, Set.of());
  }

  /** Treats the versions {@code without} as removed, to forecast a removal. */
  VersionRoots(Workspace workspace, Set<VersionId> without) {
    this.workspace = workspace;
    this.without = Set.copyOf(without);
    this.removals = new RemovedVersions(workspace);
  }

  /** The roots with every removed version that can still be undeleted. */
  static VersionRoots withRemoved(Workspace workspace) {
    VersionRoots roots = new VersionRoots(workspace);
    roots.keepsRemoved = true;
    return roots;
  }

  @Override
  public Roots roots() throws IOException {
    workspace.intactCatalog();
    // versions that the catalog has not seen yet must not be treated as garbage
    Catalog catalog = workspace.caughtUp(workspace.store().records());
    Hold.requireNone(catalog, "free data");
    long lastRecord = catalog.lastRecord();
    Set<Fingerprint> manifests = new LinkedHashSet<>();
    for (Root root : catalog.roots()) {
      if (!without.contains(root.id())) {
        manifests.add(Fingerprint.read(root.manifest(), 0));
      }
    }
    for (LiveEntry live : catalog.liveImages()) {
      LiveBase base = live.base();
      if (base != null) {
        manifests.add(Fingerprint.read(base.manifest(), 0));
      }
    }
    List<Fingerprint> incomplete = new ArrayList<>();
    for (Version removed :
        keepsRemoved ? removals.removedAfter(catalog, Instant.MIN) : removals.retained(catalog)) {
      Fingerprint manifest = Fingerprint.read(removed.manifest(), 0);
      if (losses == null) {
        losses = LossWalk.of(workspace.store());
      }
      if (!without.contains(removed.id()) && !manifests.contains(manifest)) {
        (losses.walk(manifest) ? incomplete : manifests).add(manifest);
      }
    }
    if (!incomplete.isEmpty()) { // the others were freed under a shorter retention
      incomplete.retainAll(new HashSet<>(ManifestCopies.manifests(workspace)));
    }
    kept = new HashSet<>(manifests);
    kept.addAll(incomplete);
    return losses == null
        ? new Roots(List.copyOf(manifests), lastRecord)
        : new Roots(
            List.copyOf(manifests),
            lastRecord,
            new Incomplete(incomplete, losses.lostObjects(), losses::isAffected));
  }

  /** The manifests that {@link #roots} last returned. */
  Set<Fingerprint> kept() {
    return kept;
  }
}
