package io.intarsia.store.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.store.Inserter;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.ForwardingBlobs;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.index.Index;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IndexPlacesTest {
  /** Enough for a segment that is read page by page. */
  private static final int CHUNKS = 50_000;

  @TempDir Path directory;

  /** Like a file of a mirror, it does not stay readable after its deletion. */
  private record NamedBlob(BlobStore files, String key, long size) implements Blob {
    @Override
    public void read(long position, byte[] into, int offset, int length) throws IOException {
      try (Blob blob = files.open(key)) {
        blob.read(position, into, offset, length);
      }
    }

    @Override
    public void close() {}
  }

  @Test
  void findsChunksAfterAnOpenSegmentIsReplaced() throws IOException {
    List<Fingerprint> chunks = new ArrayList<>();
    try (Store store = Store.create(directory, StoreOptions.DEFAULT);
        Inserter inserter = store.inserter()) {
      for (int i = 1; i <= CHUNKS; i++) {
        byte[] bytes = ByteBuffer.allocate(4).putInt(i).array();
        chunks.add(Fingerprint.ofChunk(bytes, 0, 4));
        inserter.putChunk(chunks.getLast(), bytes, 0, 4);
      }
      inserter.seal();
    }
    BlobStore files = StoreBackend.of(directory).blobs();
    BlobStore remote =
        new ForwardingBlobs(files) {
          @Override
          public Blob open(String key) throws IOException {
            return new NamedBlob(files, key, files.size(key));
          }
        };
    Index index = new Index(remote);
    IndexPlaces places = new IndexPlaces(index, remote);

    Files.move(
        directory.resolve(index.refresh().segments().getFirst().key()),
        directory.resolve("index/a.idx"));
    assertThat(places.locate(chunks.getFirst())).isNotNull();
    assertThat(index.view().segments().getFirst().key()).isEqualTo("index/a.idx");

    Files.move(directory.resolve("index/a.idx"), directory.resolve("index/b.idx"));
    assertThat(places.places(chunks.getLast())).hasSize(1);
    assertThat(index.view().segments().getFirst().key()).isEqualTo("index/b.idx");
  }
}
