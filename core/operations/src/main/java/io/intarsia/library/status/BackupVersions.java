package io.intarsia.library.status;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Version;
import io.intarsia.library.backup.BackupDescription;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.StoreException;
import java.io.IOException;

/** Recognizes VM backups, although whoever adds a version chooses its message. */
record BackupVersions(Workspace workspace, Catalog catalog) {
  /** Whether an image was created for backups. Its first version's data may be gone by now. */
  boolean isBackupImage(long imageId) throws IOException {
    Version first = catalog.firstVersion(imageId);
    return first != null && BackupDescription.isBackup(first.message());
  }

  /** Except from the image's creator, the message counts only with a VM's attachments. */
  boolean isBackup(Version version) throws IOException {
    if (!BackupDescription.isBackup(version.message())) {
      return false;
    }
    Version first = catalog.firstVersion(version.id().imageId());
    return (first != null && first.id().equals(version.id())) || hasAttachments(version);
  }

  private boolean hasAttachments(Version version) throws IOException {
    try {
      Fingerprint manifest = Fingerprint.read(version.manifest(), 0);
      return ImageManifest.get(workspace.objects(), manifest).attachments() != null;
    } catch (StoreException e) {
      return true; // a damaged backup must be left alone too
    }
  }
}
