package io.intarsia.library.repair;

import io.intarsia.library.service.ManifestCopies;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.object.StoredObject;
import io.intarsia.store.repair.Restoration;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Supplies lost objects from the copy of the current version's manifests, or from the sources. */
final class SpareObjects implements Restoration.Elsewhere {
  private final Workspace workspace;
  private final RepairSources sources;
  private Map<Fingerprint, StoredObject> copies = Map.of();

  /** Most versions have lost nothing, so a copy is read on demand. */
  private @Nullable Fingerprint unreadManifest;

  SpareObjects(Workspace workspace, RepairSources sources) {
    this.workspace = workspace;
    this.sources = sources;
  }

  void beginVersion(Fingerprint manifest) {
    unreadManifest = manifest;
  }

  @Override
  public @Nullable StoredObject find(Fingerprint object) throws IOException {
    if (unreadManifest != null) {
      copies = ManifestCopies.read(workspace, unreadManifest);
      unreadManifest = null;
    }
    return copies.containsKey(object) ? copies.get(object) : sources.object(object);
  }
}
