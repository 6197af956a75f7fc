package io.intarsia.maintain.bind;

import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.List;

/** Decides which binds a version's programs get. */
@FunctionalInterface
public interface BindSource {
  BindSource NONE = (_, _) -> List.of();

  /**
   * Throws if the image has binds, but must not get them.
   *
   * @param merged the other versions whose files or programs will get into it
   */
  List<Bind> of(ImageReference version, List<ImageReference> merged) throws IOException;
}
