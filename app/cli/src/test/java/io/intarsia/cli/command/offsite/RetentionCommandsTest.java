package io.intarsia.cli.command.offsite;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.MemorySource;
import io.intarsia.cli.Run;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that apply a retention policy read a backup's disks from its attachments. */
class RetentionCommandsTest {
  private static final String DOMAIN =
      "<domain><disk><target dev='vda'/></disk><disk><target dev='vdb'/></disk></domain>";
  private static final CheckInRequest REQUEST = CheckInRequest.builder("vm").build();

  @TempDir Path home = Path.of("");

  @ParameterizedTest
  @CsvSource({
    "remove vm --keep-last 1, /versions",
    "remove vm --keep-yearly 1, /versions",
    "remove vm --keep-yearly 1 --by-arrival, /versions",
    "expire --keep-last 1, /images/0/versions"
  })
  void keepsTheNewestCompleteBackup(String command, String removed) throws IOException {
    Run.good(home, "init");
    try (Library library = Libraries.open(home.resolve(".intarsia"))) {
      checkIn(library, 1, List.of());
      checkIn(library, 1, List.of(attachment("appliance.ovf", "<Envelope/>")));
      backUp(library, "vda", "vdb");
      backUp(library, "vda", "vdb");
      backUp(library, "vda");
      backUp(library, "vda");
    }
    assertThat(Run.json(home, command.split(" ", -1)).at(removed)).hasToString("[1,2,3,5]");
  }

  private static void backUp(Library library, String... targets) throws IOException {
    String metadata =
        "<backup><disk target='" + String.join("'/><disk target='", targets) + "'/></backup>";
    checkIn(
        library,
        targets.length,
        List.of(attachment("backup.xml", metadata), attachment("domain.xml", DOMAIN)));
  }

  private static Attachment attachment(String name, String text) {
    return new Attachment(name, text.getBytes(UTF_8));
  }

  private static void checkIn(Library library, int disks, List<Attachment> attachments)
      throws IOException {
    var disk = new GivenMachine.Disk(new MemorySource("disk", new byte[512]), 512, null);
    library.checkIn(
        new GivenMachine(Collections.nCopies(disks, disk), attachments, null),
        REQUEST,
        Progress.none());
  }
}
