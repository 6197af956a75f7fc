package io.intarsia.library.history;

import io.intarsia.catalog.Version;
import io.intarsia.library.service.ManifestCopies;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.verify.LossWalk;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The retained removed versions that no gc has given up, so that whatever they lack was lost to
 * damage. The copy of a version's manifests shows that: the gc that frees the version deletes it.
 */
public record KeptRemovals(Workspace workspace) {
  public List<Fingerprint> manifests() throws IOException {
    List<Version> retained = new RemovedVersions(workspace).retained(workspace.catalog());
    Set<Fingerprint> copied =
        new HashSet<>(retained.isEmpty() ? List.of() : ManifestCopies.manifests(workspace));
    return retained.stream()
        .map(version -> Fingerprint.read(version.manifest(), 0))
        .filter(copied::remove)
        .toList();
  }

  /** Whether one of them needs data that the store no longer has. */
  public boolean lackData() throws IOException {
    List<Fingerprint> manifests = manifests();
    return !manifests.isEmpty() && !LossWalk.of(workspace.store()).areIntact(manifests);
  }
}
