package io.intarsia.store.verify;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.FrameId;
import io.intarsia.store.PackId;
import io.intarsia.store.Place;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.index.IndexView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Downloads the packs that a walk is about to enter, several at a time. Thread-safe. */
final class ObjectDownloads {
  private final IndexView view;
  private final ChunkReader reader;

  /** A download brings the neighbors of an object too, and usually its whole pack. */
  private final Set<PackId> entered = ConcurrentHashMap.newKeySet();

  ObjectDownloads(IndexView view, ChunkReader reader) {
    this.view = view;
    this.reader = reader;
  }

  /** Leaves damage to the reads. */
  void fetch(List<Fingerprint> objects) throws IOException {
    if (!view.isRemote()) {
      return;
    }
    try {
      Set<FrameId> frames = new HashSet<>();
      for (Fingerprint object : objects) {
        Place place = view.locate(object);
        if (place != null && entered.add(place.frame().pack())) {
          frames.add(place.frame());
        }
      }
      reader.fetch(frames, /* isTrace= */ false, () -> true);
    } catch (NoSuchFileException | StoreException | UncheckedIOException e) {
      DebugLog.ignored("cannot download objects ahead of a walk", e);
    }
  }
}
