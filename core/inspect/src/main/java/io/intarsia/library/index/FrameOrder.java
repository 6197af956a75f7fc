package io.intarsia.library.index;

import io.intarsia.bytes.work.Budget;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.FrameId;
import io.intarsia.store.Place;
import io.intarsia.store.error.DamagedException;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over indexed files so that those in the same frame are adjacent. Data is stored in disk
 * order, so reading an aged file system by name would decompress a frame for nearly every small
 * file.
 */
public final class FrameOrder {
  private static final int WINDOW_FILES = Budget.scaled(1 << 19);

  private final FileIndex index;
  private final ChunkReader reader;
  private final PrimitiveIterator.OfInt entries;

  /** A frame's number in the upper half, and an entry in the lower half. */
  private PrimitiveIterator.OfLong window = LongStream.empty().iterator();

  public FrameOrder(FileIndex index, BitSet entries, ChunkReader reader) {
    this.index = index;
    this.reader = reader;
    this.entries = entries.stream().iterator();
  }

  public boolean hasNext() {
    return window.hasNext() || entries.hasNext();
  }

  public DirectoryEntry next() throws IOException {
    if (!window.hasNext()) {
      fill();
    }
    return index.entry((int) window.nextLong());
  }

  /** A file of several chunks stays behind its predecessor. */
  private void fill() throws IOException {
    Map<FrameId, Integer> frames = new HashMap<>();
    LongStream.Builder keys = LongStream.builder();
    long frame = 0;
    for (int i = 0; i < WINDOW_FILES && entries.hasNext(); i++) {
      int entry = entries.nextInt();
      Place place = locate(index.entry(entry).content());
      if (place != null) {
        frame = frames.computeIfAbsent(place.frame(), _ -> frames.size());
      }
      keys.add(frame << Integer.SIZE | entry);
    }
    window = Arrays.stream(keys.build().sorted().toArray()).iterator();
  }

  private @Nullable Place locate(ContentId content) throws IOException {
    try {
      return content.kind() == ContentId.Kind.CHUNK
          ? reader.locate(content.requireFingerprint())
          : null;
    } catch (DamagedException e) {
      return null; // reported when the file is read
    }
  }
}
