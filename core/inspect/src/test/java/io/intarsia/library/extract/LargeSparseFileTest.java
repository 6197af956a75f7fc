package io.intarsia.library.extract;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.RangeList;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.ContentWriter;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.ObjectSink;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sparse tar members beyond the limits of the header and the map, without their data. */
class LargeSparseFileTest {
  @ParameterizedTest
  @ValueSource(strings = {"tar -tvf", "bsdtar -tvf", "python3 -m tarfile -v -l"})
  void readersFindTheMemberAfterNineGibOfData(String list, @TempDir Path directory)
      throws IOException {
    SparseMap map = new SparseMap(RangeList.of(0, 9L << 30), 20_000_000_000L);
    DirectoryEntry entry = StoredTree.withFalseSize("file", 0);
    try (RandomAccessFile tar = new RandomAccessFile(directory + "/a.tar", "rw")) {
      tar.write(TarHeader.ofSparse(StoredTree.bytes("large"), entry, map));
      tar.seek(tar.length() + map.data().bytes());
      tar.write(TarHeader.of(StoredTree.bytes("after"), entry, new byte[0]));
      tar.write(new byte[TarHeader.END_BYTES]);
    }
    assertThat(Shell.run(directory, list + " a.tar"))
        .containsSubsequence("20000000000", "large", "after");
  }

  @Test
  void fillsTheSmallestHolesIfThereAreTooMany() throws IOException {
    Map<Fingerprint, StoredObject> objects = new HashMap<>();
    long size = 1L << 30;
    int pairs = 30_000;
    ObjectSink sink =
        object -> {
          objects.put(object.fingerprint(), object);
          return object.fingerprint();
        };
    ContentWriter content = new ContentWriter(sink, 4096, size);
    Fingerprint chunk = Fingerprint.ofChunk(new byte[] {1}, 0, 1);
    for (int i = 0; i < pairs; i++) {
      content.chunk(chunk);
      content.hole(4096);
    }
    content.hole(size - pairs * 8192L - 4096);
    content.chunk(chunk);
    DirectoryEntry file =
        new DirectoryEntry(
            StoredTree.bytes("file"),
            FileType.FILE,
            0644,
            0,
            0,
            0,
            0,
            List.of(),
            size,
            ContentId.ofList(sink.put(content.finish())),
            null,
            null,
            0,
            0);
    SparseMap map =
        Objects.requireNonNull(SparseMap.of(key -> Objects.requireNonNull(objects.get(key)), file));
    assertThat(map.data().count()).isEqualTo(2);
    assertThat(map.data().bytes()).isEqualTo(pairs * 8192L);
  }
}
