package io.intarsia.maintain.bind;

import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.List;

/** Decides which binds a version's programs get. */
@FunctionalInterface
public interface BindSource {
  BindSource NONE = (_, _, _) -> List.of();

  /**
   * Throws if the image has binds, but must not get them.
   *
   * @param merged the other versions whose files or programs will get into it
   * @param commands the trust of whoever has chosen the commands that will run
   */
  List<Bind> of(ImageReference version, List<ImageReference> merged, VersionTrust commands)
      throws IOException;
}
