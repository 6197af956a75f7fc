package io.intarsia.library.cloud;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Version;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Finds the OpenStack image from which a version of a derived image inherits. */
record BaseImages(CloudFiles files, Catalog catalog) {
  /**
   * The last record of the nearest ancestor that has had one, which skips candidates. Null if there
   * is none, or if that ancestor belongs to the version's own image or holds no disk.
   */
  @Nullable GlanceImage of(Version version) throws IOException {
    for (Version each = parent(version); each != null; each = parent(each)) {
      ImageState state = files.state(each.id().imageId());
      GlanceImage record = state == null ? null : files.last(state.ids.get(each.id().number()));
      if (record != null && record.isOf(each)) {
        boolean isBase =
            each.id().imageId() != version.id().imageId()
                && record.hasData()
                && !NewImages.holdsNoDisk(record, each);
        return isBase ? record : null;
      }
    }
    return null;
  }

  private @Nullable Version parent(Version version) throws IOException {
    return version.derivedFrom() == null ? null : catalog.version(version.derivedFrom());
  }
}
