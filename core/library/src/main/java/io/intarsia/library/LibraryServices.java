package io.intarsia.library;

import io.intarsia.library.coverage.Coverage;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.inspection.Inspection;
import io.intarsia.library.maintenance.RecoveryService;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.space.SpaceService;
import io.intarsia.library.status.ReleaseService;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A local or remote library with its internal services. Not part of the stable API. */
public interface LibraryServices extends Library {
  Coverage coverage();

  EditService edits();

  Inspection inspection();

  PublishService publishing();

  RecoveryService recovery();

  ReleaseService releases();

  SpaceService space();

  /** Whether the store is itself a mirror, so that reading means downloading. */
  default boolean isMirror() {
    return false;
  }

  /** Up to {@code limit} versions that are not removed, newest first. */
  default List<VersionSummary> newestVersions(String name, int limit) throws IOException {
    return versions(name).reversed().stream().limit(limit).toList();
  }

  /** Why the caller does not trust a version, as a clause; null if they do. */
  default @Nullable String distrust(ImageReference version) throws IOException {
    return show(version).distrust();
  }

  /** This library if this process accesses its store directly, otherwise null. */
  default @Nullable LocalServices local() {
    return null;
  }

  /** The server's side of a service that a higher module defines; null for a local library. */
  default <S> @Nullable S remote(Class<S> service) {
    return null;
  }
}
