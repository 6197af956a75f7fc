package io.intarsia.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryLocationTest {
  @TempDir Path root;

  @Test
  void storedBytesTracksChangesInLongIdleDirectories() throws IOException {
    Path packs = Files.createDirectories(root.resolve("packs/ab"));
    Path index = Files.createDirectories(root.resolve("index"));
    Files.write(packs.resolve("first"), new byte[100]);
    Files.write(index.resolve("growing"), new byte[10]);
    Files.setLastModifiedTime(packs, FileTime.fromMillis(0));
    Files.setLastModifiedTime(index, FileTime.fromMillis(0));
    StoreBackend location = new DirectoryLocation(root);
    assertThat(location.storedBytes("")).isEqualTo(110);

    Files.write(index.resolve("growing"), new byte[20]);
    assertThat(location.storedBytes("")).isEqualTo(120);
    Files.write(packs.resolve("second"), new byte[1000]);
    assertThat(location.storedBytes("")).isEqualTo(1120);
    Files.delete(packs.resolve("first"));
    assertThat(location.storedBytes("packs/")).isEqualTo(1000);
  }
}
