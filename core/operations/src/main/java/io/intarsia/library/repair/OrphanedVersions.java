package io.intarsia.library.repair;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionSizes;
import io.intarsia.library.history.RecordedTrust;
import io.intarsia.library.history.Undelete;
import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.record.TaggedFields;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.service.ManifestCopies;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Inserter;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.verify.LossWalk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Brings back the versions that lost records had added. The copies of their manifests still lead to
 * their data, but not to their names, so each becomes a protected version of a new image.
 */
record OrphanedVersions(Workspace workspace) {
  private static final String NAME_PREFIX = "recovered-";
  private static final int NAME_DIGITS = 12;

  /** Returns a note for each recovered version. Does nothing unless the store is on hold. */
  List<String> recover() throws IOException {
    List<String> notes = new ArrayList<>();
    if (workspace.catalog().unacceptedLosses().isEmpty()) {
      return notes;
    }
    // List first: a copy is written after its record, so the catalog then knows its version.
    List<Fingerprint> manifests = ManifestCopies.manifests(workspace);
    Catalog catalog = workspace.caughtUp(workspace.records());
    LossWalk losses = LossWalk.of(workspace.store());
    for (Fingerprint manifest : manifests) {
      String name = name(manifest);
      if (catalog.versionsWithManifest(manifest.toBytes()).isEmpty()
          && catalog.image(name) == null
          && !losses.walk(manifest)) {
        notes.add(
            "a version that no record describes has been recovered as %s@%d"
                .formatted(name, add(name, manifest).number()));
      }
    }
    return notes;
  }

  static String name(Fingerprint manifest) {
    return NAME_PREFIX + manifest.toHex().substring(0, NAME_DIGITS);
  }

  VersionId add(String name, Fingerprint manifest) throws IOException {
    long bytes = 0;
    for (Fingerprint disk : ImageManifest.get(workspace.objects(), manifest).disks()) {
      bytes += DiskManifest.get(workspace.objects(), disk).size();
    }
    VersionSizes sizes = new VersionSizes(bytes, 0, 0, 0, 0, 0);
    VersionRecord entry;
    try (Inserter inserter = workspace.store().inserter()) {
      Undelete.keep(workspace.store().reader(), inserter, manifest);
      inserter.seal();
      entry = workspace.commit(inserter, catalog -> addition(catalog, name, manifest, sizes));
    }
    VersionId id = ((CatalogChange.VersionAdded) entry.change()).id();
    workspace.commit(null, _ -> VersionRecord.of(new CatalogChange.VersionProtected(id, true)));
    return id;
  }

  private VersionRecord addition(
      Catalog catalog, String name, Fingerprint manifest, VersionSizes sizes) throws IOException {
    long image = catalog.nextImageId();
    var added =
        new CatalogChange.VersionAdded(
            new VersionId(image, catalog.nextVersionNumber(image)),
            name,
            workspace.permissions().principal().name(),
            manifest.toBytes(),
            workspace.now(),
            RecordedTrust.RECOVERED,
            null,
            sizes,
            "raw",
            List.of(),
            List.of());
    return new VersionRecord(
        added,
        List.of(),
        List.of(),
        0,
        List.of(),
        null,
        false,
        VersionTrust.UNKNOWN,
        TaggedFields.NONE);
  }
}
