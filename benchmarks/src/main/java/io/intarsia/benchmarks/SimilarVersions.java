package io.intarsia.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange.VersionAdded;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.checkin.assemble.AttachmentTree;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Inserter;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Adds versions much faster than check-ins would. They have the disks of an existing version, and
 * each has an attachment of its own, in a pack of its own.
 */
final class SimilarVersions {
  private final Workspace workspace;
  private final VersionFinder.Found model;
  private final Map<String, VersionId> added = new HashMap<>();
  private long nextImageId;

  SimilarVersions(Workspace workspace, ImageReference model) throws IOException {
    this.workspace = workspace;
    this.model = VersionFinder.version(workspace, model);
    this.nextImageId = workspace.catalog().nextImageId();
  }

  /** Takes pairs of names: the new version's image, and the image that it derives from. */
  void add(List<String> names) throws IOException {
    List<VersionRecord> records = new ArrayList<>();
    try (Inserter inserter = workspace.store().inserter()) {
      for (int i = 0; i < names.size(); i += 2) {
        records.add(record(names.get(i), names.get(i + 1), inserter));
      }
      inserter.seal();
      workspace.commitAll(inserter, _ -> records);
    }
  }

  private VersionRecord record(String name, String parent, Inserter inserter) throws IOException {
    Catalog catalog = workspace.catalog();
    VersionId from = added.get(parent);
    if (from == null) {
      Image image = requireNonNull(catalog.image(parent));
      from = new VersionId(image.id(), requireNonNull(image.newestVersion()));
    }
    VersionId id =
        name.equals(parent)
            ? new VersionId(from.imageId(), from.number() + 1)
            : new VersionId(nextImageId++, 1);
    added.put(name, id);
    Version version = model.version();
    return VersionRecord.of(
        new VersionAdded(
            id,
            name,
            model.image().owner(),
            manifest(id.toString(), inserter).toBytes(),
            workspace.now(),
            null,
            from,
            version.sizes(),
            version.sourceFormat(),
            catalog.fileSystems(version.id()),
            List.of()));
  }

  private Fingerprint manifest(String note, Inserter inserter) throws IOException {
    AttachmentTree files = new AttachmentTree(inserter, inserter.chunkSize());
    files.add(List.of(new Attachment("note", note.getBytes(UTF_8))));
    inserter.sealChunks();
    List<Fingerprint> disks = ImageManifest.get(workspace.objects(), model.manifest()).disks();
    return new ImageManifest(disks, List.of(), List.of(), files.finish(), null, true)
        .put(inserter::putObject);
  }
}
