package io.intarsia.directory.recovery;

import io.intarsia.catalog.Version;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.StoredContent;
import io.intarsia.directory.names.UnusedData;
import io.intarsia.directory.names.UnusedData.UnusedVersion;
import io.intarsia.directory.storing.StoredVersions;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Set;

/** Gives files the versions that were stored for them later than the database knows. */
record VersionRecovery(OpenFiles files, StoredVersions versions) {
  /** Returns the number of versions that files have adopted. */
  int run() throws IOException {
    Set<Integer> known = new HashSet<>();
    files.contents().all().forEach(content -> known.add(content.version()));
    for (UnusedVersion unused : new UnusedData(files.names()).versions()) {
      known.add(unused.version());
    }
    int adopted = 0;
    for (Version version : versions.all()) {
      StoredContent content = StoredVersions.content(version);
      Node node =
          known.contains(content.version())
              ? null
              : files.names().find(StoredVersions.node(version));
      if (node != null && node.isFile() && isBehind(node, content.version())) {
        files.contents().placeOn(node.id(), content.size(), content, content.size(), 0, 0);
        long nanos = ChronoUnit.NANOS.between(Instant.EPOCH, version.created());
        files.contents().resized(node.id(), content.size(), nanos);
        adopted++;
      }
    }
    return adopted;
  }

  /** Data that is still on the host is newer than any version. */
  private boolean isBehind(Node node, int version) throws IOException {
    if (files.host().has(node.bytes().written())) {
      return false;
    }
    if (node.bytes().content() == 0) {
      return true;
    }
    StoredContent content = files.contents().content(node.bytes().content());
    return content.version() < version && !files.host().has(content.written());
  }
}
