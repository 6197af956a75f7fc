package io.intarsia.store.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.store.FrameId;
import io.intarsia.store.PackId;
import io.intarsia.store.Store;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.blob.MemoryBlobs;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.KeyChanges;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A segment that is too large for the heap is mapped, or decrypted page by page. */
class LargeSegmentTest {
  private static final String KEY = "index/a.idx";
  private static final int ENTRIES = 250_000; // more pages than stay in memory

  private static List<Fingerprint> write(BlobStore blobs) throws IOException {
    PendingIndex pending = new PendingIndex();
    int pack = pending.addPack(new PackId(1, 1), PackLayout.CHUNKS);
    pending.sealedPack(pack, 1000);
    Random random = new Random(5);
    List<Fingerprint> fingerprints = new ArrayList<>();
    int frame = -1;
    for (int i = 0; i < ENTRIES; i++) {
      if (i % 100 == 0) {
        frame = pending.addFrame();
        PackId id = pending.packs().get(pack).id();
        pending.placeFrame(frame, new FrameId(id, 32 + i, 7, 1 << 20, PackLayout.ZSTD, i));
      }
      long word = random.nextLong();
      Fingerprint fingerprint = Fingerprint.ofWords(word, word * 3, word * 5, word * 7);
      pending.add(fingerprint, frame, i % 100, 1 + i % 7);
      fingerprints.add(fingerprint);
    }
    pending.write(blobs, KEY, true);
    return fingerprints;
  }

  @Test
  void readsEncryptedSegmentByPageAndDetectsCorruption() throws IOException {
    MemoryBlobs raw = new MemoryBlobs();
    BlobStore sealed =
        KeyChanges.create(
                raw, FileSystems.getDefault(), new byte[16], Secret.of(TestKeys.hexadecimal(1)))
            .keys()
            .blobs(raw);
    List<Fingerprint> fingerprints = write(sealed);
    IndexSegment segment = IndexSegment.open(sealed, KEY);
    assertThat(segment.length()).isGreaterThan(9 << 20);
    segment.checkAll();
    for (int i = 0; i < ENTRIES; i += 11) {
      long entry = segment.find(fingerprints.get(i));
      assertThat(entry).isNotNegative();
      assertThat(segment.length(entry)).isEqualTo(1 + i % 7);
    }
    assertThat(segment.find(Fingerprint.ofWords(1, 2, 3, 4))).isEqualTo(-1);

    byte[] bytes = Blobs.readAll(raw, KEY, 1 << 30);
    bytes[bytes.length / 2] ^= 1;
    Blobs.write(raw, KEY, bytes);
    IndexSegment damaged = IndexSegment.open(sealed, KEY);
    assertThatThrownBy(damaged::checkAll).isInstanceOf(DamagedException.class);
  }

  @Test
  void closingTheStoreReleasesMappedPages(@TempDir Path directory) throws IOException {
    List<Fingerprint> fingerprints;
    IndexSegment segment;
    try (Store store = Store.create(directory, StoreOptions.DEFAULT)) {
      fingerprints = write(store.parts().blobs());
      segment = store.parts().index().refresh().segments().getFirst();
      segment.checkAll();
      assertThat(residentKibibytes(directory.resolve(KEY))).isPositive();
    }
    assertThat(residentKibibytes(directory.resolve(KEY))).isZero();
    assertThat(segment.find(fingerprints.getFirst())).isNotNegative();
  }

  private static long residentKibibytes(Path file) throws IOException {
    return Pattern.compile(Pattern.quote(file.toRealPath().toString()) + "(?s).*?Rss: *(\\d+)")
        .matcher(Files.readString(Path.of("/proc/self/smaps")))
        .results()
        .mapToLong(mapping -> Long.parseLong(mapping.group(1)))
        .sum();
  }
}
