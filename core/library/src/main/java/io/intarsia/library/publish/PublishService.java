package io.intarsia.library.publish;

import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes versions readable without a login. Only owners and administrators may change that. */
public interface PublishService {
  /** Implemented by local and remote libraries. */
  interface Provider {
    PublishService publishing();
  }

  static PublishService of(AutoCloseable library) {
    return ((Provider) library).publishing();
  }

  /** {@code versions} are readable now; {@code link} is a secret link's ID, null if public. */
  record Publication(
      String image,
      boolean followsDefault,
      List<Integer> versions,
      @Nullable String link,
      @Nullable Instant expires) {}

  /** {@code seconds} is the lifetime, or 0 for unlimited; {@code backups} allows VM backups. */
  record Request(ImageReference image, boolean secret, long seconds, boolean backups) {}

  /** {@code name} may be the secret; {@code original} is the suffix of a kept file's name. */
  record Published(
      Publication publication,
      String name,
      int version,
      String sha256,
      boolean isBox,
      @Nullable String original) {}

  /** The publications of all images that the user may read. */
  List<Publication> list() throws IOException;

  /** Computes the digests of the files, then publishes. */
  Published publish(Request request, Progress progress) throws IOException;

  /** Withdraws an image, a version, or only the link with that ID. */
  void unpublish(ImageReference image, @Nullable String link) throws IOException;

  /** Allows publishing, or forbids it and suspends all publications. For administrators. */
  void setEnabled(boolean enabled) throws IOException;
}
