package io.intarsia.library.space;

import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.Permission;
import io.intarsia.library.rights.Remote;
import java.io.IOException;

/**
 * Reports the space that each image takes. Only users who may see all images get figures, because
 * the figures of one image reveal whether another holds the same data.
 */
public interface SpaceService {
  /** Returns quickly: only a small store is measured, and a large one is estimated. */
  @Remote(name = "space-estimate", needs = Permission.ADMINISTRATOR)
  SpaceReport estimate() throws IOException;

  /** Measures the store unless it is unchanged, which reads the metadata of all versions. */
  @Remote(name = "space-measure", needs = Permission.ADMINISTRATOR)
  SpaceReport measure(Progress progress) throws IOException;
}
