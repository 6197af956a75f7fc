package io.intarsia.library.extract;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.PathReference;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An archive of files with holes at random places. */
class SparseArchiveTest {
  private static final int FILE_BYTES = 2 << 20;

  @TempDir static Path directory = Path.of("");
  private static long announcedBytes;

  @BeforeAll
  static void writeArchive() throws IOException {
    Random random = Seeded.fixed();
    Path logs = Files.createDirectories(directory.resolve("tree/logs"));
    for (int i = 0; i < 12; i++) {
      try (RandomAccessFile file =
          new RandomAccessFile(logs + "/" + "n".repeat(20 * i) + i, "rw")) {
        for (int range = 0; range < i; range++) {
          file.write(Seeded.bytes(random, i % 3 * random.nextInt(3000)));
          file.seek(random.nextInt(FILE_BYTES));
          file.write(1);
        }
        file.setLength(file.length() + (i % 2 == 0 ? random.nextInt(FILE_BYTES) : 0));
      }
    }
    Shell.run(
        directory,
        """
        ln tree/logs/0 tree/logs/link; touch tree/logs/empty; echo login >tree/lastlog
        { seq 40000; head -c 9000 /dev/zero; echo end; } >tree/logs/dense
        mke2fs -q -t ext4 -b 4096 -d tree disk 4M
        debugfs -w -R 'sif lastlog size 360445122952' disk
        """);
    try (Library library = Libraries.create(directory.resolve("store"), 4096);
        OutputStream out = Files.newOutputStream(directory.resolve("a.tar"))) {
      library.checkIn(CheckInRequest.of(directory.resolve("disk"), "image"), Progress.none());
      List<PathReference> root = List.of(PathReference.parse("image:/"));
      announcedBytes =
          LocalServices.of(library)
              .inspection()
              .previewExtraction(root, Progress.none())
              .archiveBytes();
      library.extractTar(root, out, Progress.none());
    }
  }

  @Test
  void hasTheAnnouncedSizeWithoutTheHoles() throws IOException {
    assertThat(Files.size(directory.resolve("a.tar")))
        .isEqualTo(announcedBytes)
        .isLessThan(1 << 20);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tar -xf", "bsdtar -xf", "python3 -m tarfile -e"})
  void restoresEveryFile(String unpack) throws IOException {
    Shell.run(
        directory,
        """
        rm -rf out; mkdir out; cd out
        %s ../a.tar
        diff -r ../tree/logs logs
        test logs/0 -ef logs/link
        test "$(head -c 5 lastlog) $(stat -c %%s lastlog)" = 'login 360445122952'
        """
            .formatted(unpack));
  }
}
