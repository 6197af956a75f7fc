package io.intarsia.store.index;

import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.session.Condemned;
import java.io.IOException;
import java.util.List;

/**
 * A cheap change marker: the stamp of the condemned list and the index files. While it is
 * unchanged, no pack has changed state, moved or been re-encrypted.
 */
public record IndexTrace(long condemned, List<String> segments) {
  /** Reads the marker from the raw files; needs no keys. */
  public static IndexTrace of(BlobStore files) throws IOException {
    return new IndexTrace(condemned(files), files.list(IndexLayout.PREFIX));
  }

  /** Only the stamp, which changes when a pack changes state. */
  public static long condemned(BlobStore files) throws IOException {
    return Blobs.stampIfPresent(files, Condemned.KEY);
  }
}
