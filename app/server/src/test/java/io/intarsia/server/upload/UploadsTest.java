package io.intarsia.server.upload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.catalog.AccessRight;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.rights.AtMost;
import io.intarsia.library.rights.Principal;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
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
