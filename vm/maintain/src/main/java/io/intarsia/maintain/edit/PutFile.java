package io.intarsia.maintain.edit;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.search.SearchHit;
import io.intarsia.library.search.SearchQuery;
import io.intarsia.library.search.UnhashedFiles;
import io.intarsia.live.LiveImages;
import io.intarsia.maintain.mount.MountedImage;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Replaces a file in a live image with content from any stored version. */
public record PutFile(LibraryServices library, LiveImages images) {
  /** Ends a search at its first hit. */
  private static final class FoundException extends IOException {
    private final SearchHit hit;

    FoundException(SearchHit hit) {
      this.hit = hit;
    }
  }

  /**
   * Creates or replaces the file with the content of this lower-case hexadecimal SHA-256.
   *
   * @throws LibraryException if no version has that content, or the live image is in use
   */
  public void run(PathReference target, String sha256) throws IOException {
    SearchHit found = find(sha256, false);
    found = found == null ? find(sha256, true) : found;
    if (found == null) {
      boolean isComplete =
          UnhashedFiles.after(new SearchQuery(null, sha256, null, true), library::search).isEmpty();
      throw new LibraryException(
          "no stored file was found with the SHA-256 "
              + sha256
              + (isComplete
                  ? ""
                  : ". Some large files have not been hashed yet; to hash them, run 'intarsia search --sha256' with"
                      + " --size, then try again"));
    }
    PathReference source =
        new PathReference(
            new ImageReference(found.image(), found.version()),
            found.partition(),
            found.file().path());
    String live = target.image().name();
    images.beginEdit(live);
    try (WritableDisk _ = images.open(live); // reports who else is using it
        MountedImage mounted = MountedImage.open(library, images, live, target.partition())) {
      mounted.replace(target.path(), out -> library.cat(source, out));
    }
  }

  private @Nullable SearchHit find(String sha256, boolean allVersions) throws IOException {
    try {
      library.search(
          new SearchQuery(null, sha256, null, allVersions),
          hit -> {
            throw new FoundException(hit);
          });
      return null;
    } catch (FoundException e) {
      return e.hit;
    }
  }
}
