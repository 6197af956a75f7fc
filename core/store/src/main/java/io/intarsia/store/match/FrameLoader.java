package io.intarsia.store.match;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.store.FrameId;
import io.intarsia.store.PackId;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.frame.Fingerprints;
import io.intarsia.store.pack.PackFile;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.read.PackReader;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Loads frames with their contents, caching a few tables of contents. */
final class FrameLoader {
  private static final int MAX_PACKS = 8;
  private static final int BUFFER_STEP = 64 << 10;

  private final BlobStore blobs;
  private final PackReader packs;
  private final Fingerprints fingerprints;
  private final RecentlyUsed<PackId, Contents> contents = new RecentlyUsed<>(MAX_PACKS);

  private record Contents(PackFile pack, Map<Long, Integer> numbers) {}

  FrameLoader(BlobStore blobs, PackReader packs, Fingerprints fingerprints) {
    this.blobs = blobs;
    this.packs = packs;
    this.fingerprints = fingerprints;
  }

  /**
   * Loads and verifies a frame; null if its pack has no such frame of chunks.
   *
   * @param spare a buffer to reuse, since touching new memory costs more than loading the frame
   */
  @Nullable LoadedFrame load(FrameId frame, byte @Nullable [] spare) throws IOException {
    Contents known = contents.get(frame.pack(), () -> open(frame.pack()));
    Integer number = known.numbers.get(frame.offset());
    if (number == null || known.pack.kind() == PackLayout.OBJECTS) {
      return null;
    }
    FrameId id = known.pack.frameId(number, frame.offset());
    byte[] buffer =
        spare != null && spare.length >= id.plainLength() && spare.length / 2 <= id.plainLength()
            ? spare
            : new byte[room(id.plainLength())];
    packs.read(id, buffer);
    return new LoadedFrame(buffer, known.pack.frames().get(number), fingerprints);
  }

  /** Rounds up, so that frames of similar length can share buffers. */
  private static int room(int length) {
    return Math.ceilDiv(length, BUFFER_STEP) * BUFFER_STEP;
  }

  private Contents open(PackId id) throws IOException {
    try (Blob blob = blobs.open(PackLayout.key(id))) {
      PackFile pack = PackFile.open(id, blob);
      Map<Long, Integer> numbers = new HashMap<>();
      long at = PackLayout.HEADER_LENGTH;
      for (int i = 0; i < pack.frames().size(); i++) {
        numbers.put(at, i);
        at += pack.frames().get(i).storedLength();
      }
      return new Contents(pack, numbers);
    } catch (StoreException | NoSuchFileException | EOFException e) {
      packs.suspect(id);
      throw e;
    }
  }
}
