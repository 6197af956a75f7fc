package io.intarsia.library.backup;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.catalog.Version;
import io.intarsia.library.view.NoteText;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/**
 * Finds the missing file listings of backups. They follow from the manifests, so they are also
 * known for backups by older releases, and disappear when a version is reindexed.
 */
@FunctionalInterface
interface MissingListings {
  MissingListings NONE = _ -> List.of();

  /** By manifest, so that a server need not open the store for every list. */
  RecentlyUsed<Fingerprint, List<MissingListing>> KNOWN = new RecentlyUsed<>(8192);

  /** Empty if the version is unreadable: the backup list must outlast damage to the store. */
  List<MissingListing> of(Version version);

  static MissingListings in(Workspace workspace) {
    return version -> {
      Fingerprint manifest = Fingerprint.read(version.manifest(), 0);
      try {
        return KNOWN.get(
            manifest,
            () ->
                StoredImage.of(workspace.objects(), manifest).unlisted().stream()
                    .map(MissingListings::describe)
                    .toList());
      } catch (IOException e) {
        return List.of();
      }
    };
  }

  private static MissingListing describe(StoredPlace place) {
    return new MissingListing(
        place.name(),
        Objects.requireNonNull(place.signature()),
        Objects.requireNonNull(NoteText.of(place.problem())));
  }
}
