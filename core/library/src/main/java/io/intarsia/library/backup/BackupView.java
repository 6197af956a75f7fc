package io.intarsia.library.backup;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ImageDetails;
import io.intarsia.catalog.Version;
import io.intarsia.library.backup.BackupStatus.GoodBackup;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.history.ImagesById;
import io.intarsia.library.rights.ImageRights;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Entries as a user sees them today: images are renamed, removed, damaged and handed on. */
record BackupView(ImageRights rights, Catalog catalog, ImagesById images) {
  BackupView(ImageRights rights, Catalog catalog) {
    this(rights, catalog, new ImagesById(catalog));
  }

  /** The image whose rights hold for an entry. One that does not exist belongs to the reporter. */
  Image image(BackupEntry entry) throws IOException {
    Image image = entry.imageId() == 0 ? null : images.get(entry.imageId());
    return image != null
        ? image
        : new Image(
            0,
            entry.image(),
            entry.reporter(),
            entry.tried(),
            null,
            false,
            0,
            null,
            ImageDetails.NONE);
  }

  boolean maySee(BackupEntry entry) throws IOException {
    return rights.mayRead(image(entry));
  }

  boolean mayReplace(BackupEntry entry) throws IOException {
    Image image = image(entry);
    return rights.mayAdd(image.name(), image.owner(), image.details());
  }

  BackupStatus status(BackupEntry entry, DamageMarks marks) throws IOException {
    return new BackupStatus(
        entry.vm(),
        entry.uuid(),
        entry.host(),
        image(entry).name(),
        entry.tried(),
        entry.failed(),
        lastGood(entry, marks),
        entry.error());
  }

  private @Nullable GoodBackup lastGood(BackupEntry entry, DamageMarks marks) throws IOException {
    for (BackupEntry.Made made : entry.made()) {
      Version version = catalog.version(made.version());
      if (version != null && version.present() && !marks.versions().containsKey(version.id())) {
        Image image = images.get(version.id().imageId());
        if (image != null && rights.mayRead(image)) {
          return new GoodBackup(image.name(), (int) version.id().number(), made.time());
        }
      }
    }
    return null;
  }
}
