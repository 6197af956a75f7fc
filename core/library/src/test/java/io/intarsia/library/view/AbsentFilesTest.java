package io.intarsia.library.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.formats.filesystem.Absence;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.extract.ExtractResult;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks in a disk with an encrypted file and symlink, and tries every way of reading them. */
class AbsentFilesTest {
  @TempDir private Path temporary;

  private static PathReference path(String text) throws LibraryException {
    return PathReference.parse(text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void marksEncryptedFilesAsUnreadableAndRoundTripsTheDisk() throws IOException {
    Shell.run(
        temporary,
        """
        mkdir tree; seq 1 5000 > tree/secret; echo plain > tree/plain; ln -s plain tree/link
        truncate -s 4M disk; mke2fs -q -t ext4 -O encrypt -d tree disk
        debugfs -w -f - disk >/dev/null 2>&1 <<END
        set_inode_field secret flags 0x80800
        set_inode_field link flags 0x800
        END
        """);
    Path disk = temporary.resolve("disk");
    try (Library library = Libraries.create(temporary.resolve("store"), 1 << 16)) {
      library.checkIn(CheckInRequest.of(disk, "image"), Progress.none());
      Map<String, ListedFile> files = new TreeMap<>();
      library.ls(
          path("image:/"),
          true,
          file -> files.put(new String(file.path(), StandardCharsets.UTF_8), file));
      assertThat(files.get("/secret"))
          .extracting(ListedFile::absence, ListedFile::sha256, ListedFile::size)
          .containsExactly(Absence.ENCRYPTED, null, 23_893L);
      assertThat(files.get("/link")).extracting(ListedFile::absence).isEqualTo(Absence.ENCRYPTED);
      assertThat(files.get("/plain")).extracting(ListedFile::absence).isNull();
      for (String name : new String[] {"secret", "link"}) {
        assertThatThrownBy(() -> library.cat(path("image:/" + name), new ByteArrayOutputStream()))
            .isInstanceOf(LibraryException.class)
            .hasMessageContaining("encrypted");
      }
      ExtractResult extracted =
          library.extract(path("image:/"), temporary.resolve("out"), Progress.none());
      assertThat(extracted.missing()).isEqualTo(2);
      assertThat(Files.exists(temporary.resolve("out/secret"))).isFalse();
      assertThat(temporary.resolve("out/plain")).hasContent("plain\n");
      assertThat(library.show(ImageReference.parse("image")).toString())
          .contains("1 file cannot be read: its data is encrypted");
      Path out = temporary.resolve("again");
      library.checkOut(
          CheckOutRequest.builder(ImageReference.parse("image"))
              .file(out)
              .disk(0)
              .verify(true)
              .build(),
          new ByteArrayOutputStream(),
          Progress.none());
      assertThat(Files.mismatch(out, disk)).isEqualTo(-1);
    }
  }
}
