package io.intarsia.remote.client;

import io.intarsia.library.Library;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.status.ReleaseService;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a server without states can do: enough for {@code --test-boot}, but not for {@code patch}.
 */
record OlderReleases(Library library) implements ReleaseService {
  @Override
  public List<String> changeable() throws IOException {
    throw tooOld();
  }

  @Override
  public void requireRelease(String image) throws IOException {
    throw tooOld();
  }

  @Override
  public void discard(ImageReference version) throws IOException {
    throw tooOld();
  }

  private static LibraryException tooOld() {
    return new LibraryException(
        "the server is too old to record the states of versions; upgrade it");
  }

  @Override
  public boolean holdDefault(String image) {
    return false; // the commit pins the default, as a user would
  }

  @Override
  public void record(List<Report> reports) {
    // The server has no place for them.
  }

  @Override
  public @Nullable String release(Release release) throws IOException {
    String image = release.version().name();
    int number = Objects.requireNonNull(release.version().version());
    int now = library.image(image).defaultVersion();
    if (now != release.from() && now != number) {
      return release.defaultChanged(now);
    }
    library.setDefault(image, number);
    if (release.unpins() && library.versions(image).getLast().version() == number) {
      library.unsetDefault(image);
    }
    return null;
  }
}
