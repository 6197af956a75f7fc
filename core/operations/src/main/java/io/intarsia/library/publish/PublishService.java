package io.intarsia.library.publish;

import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Permission;
import io.intarsia.library.rights.Remote;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes versions readable without a login. Only owners and administrators may change that. */
public interface PublishService {
  /** In place of a link's ID, selects the publications that have no secret. */
  String PUBLIC = "public";

  /** {@code versions} are readable now; {@code link} is a secret link's ID, null if public. */
  record Publication(
      String image,
      boolean followsDefault,
      List<Integer> versions,
      @Nullable String link,
      @Nullable Instant expires) {}

  /** {@code seconds} is the lifetime, or 0 for unlimited; {@code backups} allows VM backups. */
  record Request(ImageReference image, boolean secret, long seconds, boolean backups) {}

  /**
   * A version that was published.
   *
   * @param name the image name, or the secret
   * @param sha256 of the first disk's qcow2 file
   * @param original the suffix of a kept file's name
   * @param disks the SHA-256 of each disk's qcow2 file
   */
  record Published(
      Publication publication,
      String name,
      int version,
      String sha256,
      boolean isBox,
      @Nullable String original,
      List<String> disks) {
    public Published {
      disks = List.copyOf(disks);
    }
  }

  /** The publications of all images that the user may read. */
  @Remote(name = "publications", needs = Permission.READ)
  List<Publication> list() throws IOException;

  /** Computes the digests of the files, then publishes. */
  @Remote(name = "publish", needs = Permission.OWNER)
  Published publish(Request request, Progress progress) throws IOException;

  /** Withdraws an image, a version, or only the link with that ID, which may be {@link #PUBLIC}. */
  @Remote(name = "unpublish", needs = Permission.OWNER)
  void unpublish(ImageReference image, @Nullable String link) throws IOException;

  /** Allows publishing, or forbids it and suspends all publications. For administrators. */
  @Remote(name = "publishing", needs = Permission.ADMINISTRATOR)
  void setEnabled(boolean enabled) throws IOException;
}
