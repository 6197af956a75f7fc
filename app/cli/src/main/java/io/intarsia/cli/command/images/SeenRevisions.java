package io.intarsia.cli.command.images;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.CacheTag;
import io.intarsia.command.Intarsia;
import io.intarsia.library.checkout.NewFile;
import io.intarsia.remote.download.Checksum;
import io.intarsia.remote.download.Origin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Caches the revision under which a server last sent a file that was already stored. Such a
 * download adds no version, so the store cannot record it.
 */
record SeenRevisions(Intarsia program) {

  /** Returns the origin with the latest revision that is known to have the same content. */
  Origin latest(Origin stored) {
    try {
      return stored.withRevision(Files.readString(file(stored)).strip());
    } catch (IOException e) {
      DebugLog.ignored("cannot read the revisions that were already downloaded", e);
      return stored; // at worst, the file is downloaded again
    }
  }

  void record(Origin seen) throws IOException {
    Path path = file(seen);
    CacheTag.add(Files.createDirectories(path.getParent()));
    NewFile.writePrivate(path, seen.revision());
  }

  private Path file(Origin origin) {
    String key =
        String.join("\0", origin.source().url(), origin.sourceId(), origin.checksum().hex());
    return program
        .userDirectory("XDG_CACHE_HOME", ".cache")
        .resolve("revisions")
        .resolve(Checksum.ofText(key));
  }
}
