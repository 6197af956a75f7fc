package io.intarsia.library.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Test disks and assertions for transfers between stores. */
final class Stores {
  private Stores() {}

  /** Two disks with a file system: in {@code v2} a few files changed. */
  static void makeDisks(Path directory) throws IOException {
    Shell.run(
        directory,
        """
        mkdir -p tree/etc tree/usr/lib
        seq 1 300000 > tree/usr/lib/libnumbers.so.1.0
        head -c 3000000 /dev/urandom > tree/usr/lib/noise
        for i in $(seq 1 200); do echo "file $i" > tree/etc/file$i; done
        mkdir -p tree/a/same; echo same > tree/a/same/file; cp -a tree/a/same tree/same
        make() { truncate -s 10M $1; mke2fs -q -t ext4 -U 12345678-1234-1234-1234-123456789abc -d tree $1; }
        make v1
        (seq 1 150000; echo changed; seq 150001 300000) > tree/usr/lib/libnumbers.so.1.1
        rm tree/usr/lib/libnumbers.so.1.0; echo new > tree/etc/file7
        head -c 100000 /dev/urandom > tree/usr/lib/more
        make v2
        """);
  }

  static void checkIn(
      Library library, Path disk, String name, @Nullable ImageReference from, String message)
      throws IOException {
    library.checkIn(
        CheckInRequest.builder(name).file(disk).derivedFrom(from).message(message).build(),
        Progress.none());
  }

  static PushResult push(Library from, String version, Library to) throws IOException {
    return new PushVersion(
            LibraryServices.of(from).transfer(), LibraryServices.of(to).transfer(), Progress.none())
        .run(ImageReference.parse(version), null);
  }

  /** Asserts that the version matches the disk and that the store verifies. */
  static void assertStored(Library library, String version, Path disk) throws IOException {
    try (ByteSource stored = library.openDisk(ImageReference.parse(version), 0)) {
      assertThat(stored.read(0, (int) stored.size())).isEqualTo(Files.readAllBytes(disk));
    }
    assertThat(library.verify(new VerifyRequest(0, false), Progress.none()).damaged()).isEmpty();
  }
}
