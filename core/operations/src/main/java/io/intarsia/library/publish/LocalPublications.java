package io.intarsia.library.publish;

import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.stable.StableFiles;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a server needs to serve and show publications. Remote libraries do not offer this. */
public interface LocalPublications extends PublishService {
  /** What a user, or anyone if null, may download by an image's name or a secret. */
  Optional<ReadableImage> find(String name, @Nullable Principal user) throws IOException;

  /** The files of one of the versions that were found, as that reader gets them. */
  StableFiles files(ReadableImage image, int version) throws IOException;

  /** The names of the images that a user may download, in no particular order. */
  Set<String> names(Principal user) throws IOException;

  /** Returns a new instance, which the caller should keep. */
  ModificationTimes modificationTimes();

  /** Ends one public publication: that of a version, or the one that follows the default. */
  void endPublic(ImageReference image) throws IOException;

  /** Whether an administrator has suspended all publications. */
  boolean isDisabled() throws IOException;
}
