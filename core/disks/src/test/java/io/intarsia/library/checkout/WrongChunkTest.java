package io.intarsia.library.checkout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.store.Inserter;
import io.intarsia.store.Place;
import io.intarsia.store.Store;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.insert.Pipeline.Framing;
import io.intarsia.store.object.ReferenceTable;
import io.intarsia.store.object.StoredObject;
import io.intarsia.store.read.FrameWindow;
import io.intarsia.store.read.FrameWork;
import io.intarsia.store.verify.RootCheck;
import io.intarsia.store.verify.Verify;
import io.intarsia.store.verify.VerifyOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One chunk among many does not match its fingerprint, in a frame whose checksum is valid. */
class WrongChunkTest {
  private static final int CHUNK = 64 << 10;

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"false, 7", "true, 7", "true, 19"})
  void checkOutAndVerifyFindIt(boolean inSmallFrames, int wrong) throws IOException {
    try (Store store = Store.create(directory.resolve("store"), StoreOptions.ofChunkSize(CHUNK));
        ExecutorService threads = Executors.newFixedThreadPool(2)) {
      Fingerprint root = insert(store, threads, inSmallFrames, wrong);
      FrameWindow window = new FrameWindow((_, _, _, _) -> {}, true, _ -> {});
      for (Fingerprint chunk : store.reader().readObject(root).chunkRefs()) {
        Place at = store.reader().require(chunk);
        window.add(at.frame(), new FrameWork.Piece(0, chunk, at.offset(), CHUNK, 0, CHUNK));
      }

      assertThatThrownBy(() -> window.write(store.reader(), threads))
          .hasMessageContaining("does not match its fingerprint");
      assertThat(RootCheck.run(store, root, 0, (_, _) -> {}).failure())
          .hasMessageContaining("does not match its fingerprint");
      assertThat(Verify.run(store.location(), VerifyOptions.full(), (_, _) -> {}).damaged())
          .singleElement()
          .satisfies(
              damage -> assertThat(damage.what()).contains("does not match its fingerprint"));
    }
  }

  private static Fingerprint insert(
      Store store, ExecutorService threads, boolean inSmallFrames, int wrong) throws IOException {
    try (Inserter inserter = store.inserter(threads)) {
      ReferenceTable references = new ReferenceTable();
      Random random = new Random(1);
      byte[] bytes = new byte[CHUNK];
      for (int i = 0; i < 20; i++) {
        random.nextBytes(bytes);
        Fingerprint name = Fingerprint.ofChunk(bytes, 0, i == wrong ? CHUNK - 1 : CHUNK);
        inserter.putChunk(
            name, bytes, 0, CHUNK, () -> null, inSmallFrames ? Framing.ALONE : Framing.SHARED);
        references.chunk(name);
      }
      Fingerprint root = inserter.putObject(StoredObject.of('T', references, new byte[0]));
      inserter.seal();
      return root;
    }
  }
}
