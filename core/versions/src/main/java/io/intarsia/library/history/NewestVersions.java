package io.intarsia.library.history;

import java.io.IOException;
import java.util.List;

/** Implemented by a library that can list an image's newest versions without reading the others. */
public interface NewestVersions {
  /** Up to {@code limit} versions that are not removed, newest first. */
  List<VersionSummary> newestVersions(String name, int limit) throws IOException;
}
