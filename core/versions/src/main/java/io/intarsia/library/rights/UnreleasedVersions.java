package io.intarsia.library.rights;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.LiveBase;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.release.ReleaseStates;
import io.intarsia.library.release.UnreleasedIndex;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Hides candidates and rejected versions from those who may only read their image. A user keeps one
 * that their own image or live image is derived from: they have its data already, and a commit or a
 * rebase needs it. An instance serves one operation.
 */
final class UnreleasedVersions {
  private final ImagePermissions permissions;
  private final Catalog catalog;
  private final UnreleasedIndex index;
  private final ReleaseStates states;
  private @Nullable Set<VersionId> cloned;

  UnreleasedVersions(ImagePermissions permissions, Catalog catalog, UnreleasedIndex index) {
    this.permissions = permissions;
    this.catalog = catalog;
    this.index = index;
    this.states = new ReleaseStates(catalog);
  }

  /** Whether a version, which may have been removed, is hidden. */
  boolean hides(Image image, long number) throws IOException {
    return !permissions.isWriter(image)
        && states.wasNeverReleased(image, number)
        && !isOwnBase(new VersionId(image.id(), number));
  }

  /** The numbers of the present versions that are hidden. */
  Set<Long> hidden(Image image) throws IOException {
    if (permissions.isWriter(image)) {
      return Set.of();
    }
    Set<Long> hidden = new HashSet<>();
    for (long number : index.of(catalog, image.id())) {
      if (!isOwnBase(new VersionId(image.id(), number))) {
        hidden.add(number);
      }
    }
    return hidden;
  }

  private boolean isOwnBase(VersionId version) throws IOException {
    for (Version child : catalog.children(version)) {
      Image image = catalog.image(child.id().imageId());
      if (image != null
          && image.versionCount() > 0
          && permissions.maySee(image)
          && permissions.isWriter(image)) {
        return true;
      }
    }
    return cloned().contains(version);
  }

  private Set<VersionId> cloned() throws IOException {
    if (cloned == null) {
      Set<VersionId> bases = new HashSet<>();
      for (LiveEntry live : catalog.liveImages()) {
        LiveBase base = live.base();
        if (base != null && permissions.mayUse(live)) {
          bases.add(base.version());
        }
      }
      cloned = bases;
    }
    return cloned;
  }
}
