package io.intarsia.store.index;

import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.session.Condemned;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;

/**
 * A cheap look at a store. While two looks are equal, no pack was given another state, and none was
 * moved or encrypted again.
 *
 * @param condemned stamp of the list of condemned packs
 * @param segments files of the index
 */
public record IndexTrace(long condemned, List<String> segments) {
  /** Reads the marker from the raw files; needs no keys. */
  public static IndexTrace of(BlobStore files) throws IOException {
    return new IndexTrace(condemned(files), files.list(IndexLayout.PREFIX));
  }

  /** Only the stamp, which changes when a pack changes state. */
  public static long condemned(BlobStore files) throws IOException {
    try {
      return files.stamp(Condemned.KEY);
    } catch (NoSuchFileException e) {
      return BlobStore.ABSENT;
    }
  }
}
