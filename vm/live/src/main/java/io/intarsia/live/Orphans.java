package io.intarsia.live;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.OrphanedOverlay;
import io.intarsia.library.progress.Progress;
import io.intarsia.live.overlay.LayerKeys;
import io.intarsia.live.overlay.LayeredDisk;
import io.intarsia.live.overlay.OverlayFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The uncommitted writes on this host that have lost their live image. They can be listed,
 * committed and discarded, but not opened, because gc no longer keeps their base.
 */
record Orphans(LibraryServices library, LiveDirectory directory) {
  List<OrphanedOverlay> list() throws IOException {
    List<OrphanedOverlay> written = new ArrayList<>();
    if (library.liveRecords().host() != null) {
      for (OrphanedOverlay orphan : library.liveRecords().orphans(directory.names())) {
        if (LiveDirectory.hasWrites(path(orphan))) {
          written.add(orphan);
        }
      }
    }
    return written;
  }

  @Nullable OrphanedOverlay find(String name) throws IOException {
    return list().stream()
        .filter(orphan -> orphan.live().name().equals(name))
        .findAny()
        .orElse(null);
  }

  private Path path(OrphanedOverlay orphan) {
    return directory.root().resolve(orphan.directory());
  }

  LiveImage describe(OrphanedOverlay orphan) throws IOException {
    LiveRecord live = orphan.live();
    Path layers = LiveDirectory.layers(path(orphan));
    return new LiveImage(
        live.name(),
        live.base() != null && live.base().hasVersion() ? live.base().name() : null,
        size(live, layers),
        LayeredDisk.writtenBytes(layers),
        Objects.toString(LiveLock.owner(path(orphan)), null),
        Objects.requireNonNull(live.home()).host(),
        false,
        false,
        null,
        new LiveWrites(null, null, true),
        null,
        List.of(),
        null);
  }

  private static long size(LiveRecord live, Path layers) {
    try {
      return LayeredDisk.size(layers, OverlayFiles.of(layers).firstLayer());
    } catch (IOException e) {
      return live.virtualBytes(); // an interrupted discard has deleted a part of it
    }
  }

  /** Stores the disk as a version, and only then deletes the overlay. */
  CheckInResult commit(OrphanedOverlay orphan, CommitRequest request, Progress progress)
      throws IOException {
    LiveRecord live = orphan.live();
    byte[] key = orphan.key();
    if (key == null) {
      throw new LibraryException(
          "the store has no record of the writes in %s for this host, so their base is unknown. If the database was restored, run 'intarsia repair'"
              .formatted(path(orphan)));
    }
    LayerKeys keys = new LayerKeys(key, library.liveRecords().storeKeys());
    CheckInResult result;
    try (LiveLock _ = LiveLock.take(path(orphan), live.name())) {
      try (LayeredDisk disk =
          LayeredDisk.open(directory.layers(live), live.firstLayer(), base(live), keys, false)) {
        result = Commit.store(library, live, disk.seal(), request, progress);
      }
      delete(orphan);
    }
    return result.withNote(
        "the orphaned writes are now a version; to run a VM from it, use 'intarsia clone %s@%d'"
            .formatted(result.image(), result.version()));
  }

  private ByteSource base(LiveRecord live) throws IOException {
    try {
      return OpenImage.base(library, live);
    } catch (NoSuchVersionException e) {
      throw new LibraryException(
          "cannot commit '%s', because its base %s was removed: undelete that version, or check in the same disk again"
              .formatted(live.name(), Objects.requireNonNull(live.base()).name()),
          e);
    }
  }

  void discard(OrphanedOverlay orphan) throws IOException {
    try (LiveLock _ = LiveLock.take(path(orphan), orphan.live().name())) {
      delete(orphan);
    }
  }

  private void delete(OrphanedOverlay orphan) throws IOException {
    directory.delete(path(orphan));
    new OverlayReporter(library).forget(orphan.live().id());
  }
}
