package io.intarsia.server.upload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.catalog.AccessRight;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.rights.AtMost;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.Secret;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UploadsTest {
  @TempDir Path home;
  private Library library;
  private Uploads uploads;

  @BeforeEach
  void create() throws IOException {
    library = Libraries.create(home.resolve("store"), 1 << 16);
    uploads = new Uploads(library.directory(), LocalServices.of(library).serviceFiles());
  }

  @AfterEach
  void tearDown() throws IOException {
    library.close();
  }

  private static Principal anna(AccessRight right, String... images) {
    return new Principal("anna", Set.of(), false, new AtMost(right, Set.of(images)));
  }

  @Test
  void onlyTheOwnerWithWritePermissionCanUseAnUpload() throws IOException {
    Principal writer = anna(AccessRight.WRITE, "web");
    Upload upload = uploads.create(writer, 3, "");
    assertThat(uploads.append(writer, upload.id(), 0, new ByteArrayInputStream(new byte[3])))
        .matches(Upload::isWhole);
    assertThatThrownBy(() -> uploads.create(anna(AccessRight.READ), 3, ""))
        .hasMessageContaining("read-only");
    assertThatThrownBy(() -> uploads.find(anna(AccessRight.READ), upload.id()))
        .hasMessageContaining("' not found");
    assertThatThrownBy(() -> uploads.find(new Principal("bert", Set.of(), false), upload.id()))
        .hasMessageContaining("' not found");
  }

  @Test
  void dataThatArrivesAfterARotationGetsANewKey() throws IOException {
    byte[] data = new byte[1000];
    new Random(1).nextBytes(data);
    Principal anna = anna(AccessRight.ADMIN);
    try (Library encrypted =
        Libraries.createEncrypted(
                StoreBackend.of(home.resolve("encrypted")),
                StoreOptions.ofChunkSize(4096),
                Secret.of("01".repeat(32).getBytes(StandardCharsets.US_ASCII)))
            .library()) {
      ServiceFiles files = LocalServices.of(encrypted).serviceFiles();
      Uploads pending = new Uploads(encrypted.directory(), files);
      String id = pending.create(anna, data.length, "").id();
      String name = "uploads/" + id;
      files.change(
          name, text -> String.valueOf(text).replaceAll(",\\s*\"laterKeys\":\\s*null", ""));
      assertThat(files.read(name)).as("the record of 0.8.0").doesNotContain("laterKeys");
      pending.append(anna, id, 0, new ByteArrayInputStream(data, 0, 333));
      StoredUpload old = Objects.requireNonNull(new UploadRecords(files).get(id));
      encrypted.rotateKey();
      pending.append(anna, id, 333, new ByteArrayInputStream(data, 333, 667));

      Path path = encrypted.directory().resolve("tmp/uploads").resolve(id);
      try (ByteSource leaked = new UploadedFile(path, old);
          ByteSource current =
              new UploadedFile(path, Objects.requireNonNull(new UploadRecords(files).get(id)))) {
        assertThat(Arrays.mismatch(leaked.read(0, 1000), data)).isBetween(333, 340);
        assertThat(current.read(0, 1000)).isEqualTo(data);
        assertThat(current.read(501, 99)).isEqualTo(Arrays.copyOfRange(data, 501, 600));
      }
    }
  }

  /** A large upload reserves space while it is active, but not for days after an interruption. */
  @Test
  void anAbandonedUploadReleasesItsReservation() throws IOException {
    long reserve = Math.min(10L << 30, home.toFile().getTotalSpace() / 20);
    long available = home.toFile().getUsableSpace() - reserve;
    long twoThirds = available / 3 * 2;
    Principal anna = anna(AccessRight.ADMIN);
    Upload first = uploads.create(anna, twoThirds, "");
    assertThatThrownBy(() -> uploads.create(anna, twoThirds, ""))
        .hasMessageContaining("enough free space");
    Files.setLastModifiedTime(
        library.directory().resolve("tmp/uploads").resolve(first.id()),
        FileTime.from(Instant.now().minus(Duration.ofHours(2))));
    assertThat(uploads.create(anna, twoThirds, "").offset()).isZero();
  }
}
