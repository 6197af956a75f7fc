package io.intarsia.library.defaults;

import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.history.VersionSummary;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Detects the versions that an image gains, and changes of its default, while its next version is
 * being made.
 *
 * @param newestSeen see {@link io.intarsia.library.checkin.CheckInRequest#newestSeen}
 * @param defaultSeen the number of the default version when the work began; null if unknown
 */
public record ConcurrentVersions(Library library, int newestSeen, @Nullable Integer defaultSeen) {
  /** To be called before the work reads the image. */
  public static ConcurrentVersions begin(Library library, String image) throws IOException {
    try {
      List<VersionSummary> versions = library.versions(image);
      return new ConcurrentVersions(
          library, versions.isEmpty() ? 0 : versions.getLast().version(), defaultOf(versions));
    } catch (NoSuchVersionException e) {
      return new ConcurrentVersions(library, 0, null);
    }
  }

  /** Explains why a new version must not become the default; null if nothing came in between. */
  public @Nullable String conflict(CheckInResult created) throws IOException {
    List<VersionSummary> versions = library.versions(created.image());
    return versions.reversed().stream()
        .filter(each -> each.version() > newestSeen && each.version() < created.version())
        .findFirst()
        .map(other ->
            "%1$s@%2$d was not made the default, because it lacks the changes of %1$s@%3$d, which was added in the meantime; repeat the command on %1$s@%3$d"
                .formatted(created.image(), created.version(), other.version()))
        .orElse(movedDefault(created, defaultOf(versions)));
  }

  private @Nullable String movedDefault(CheckInResult created, @Nullable Integer now) {
    return defaultSeen == null || now == null || now.equals(defaultSeen) || now >= created.version()
        ? null
        : defaultChanged(created, defaultSeen, now);
  }

  /** Explains that somebody else has released or withdrawn a version. */
  private static String defaultChanged(CheckInResult created, int before, int now) {
    return "%1$s@%2$d was not made the default, because the default changed from %1$s@%3$d to %1$s@%4$d in the meantime; repeat the command on %1$s@%4$d"
        .formatted(created.image(), created.version(), before, now);
  }

  private static @Nullable Integer defaultOf(List<VersionSummary> versions) {
    return versions.stream()
        .filter(VersionSummary::isDefault)
        .map(VersionSummary::version)
        .findAny()
        .orElse(null);
  }
}
