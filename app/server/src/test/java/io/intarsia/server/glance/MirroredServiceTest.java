package io.intarsia.server.glance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.transfer.PushAll;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.user.Accounts;
import io.intarsia.remote.user.MirroredAccounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The service data that a local mirror receives in addition to the images. */
class MirroredServiceTest {
  private static final String ID = "6e6ee3b4-7d3c-4f5f-8a4c-0a4a8d6b4a11";

  @TempDir Path directory = Path.of("");
  private LocalServices from;
  private LocalServices to;

  @BeforeEach
  void create() throws IOException {
    from = LocalServices.of(Libraries.create(directory.resolve("from"), 1 << 16));
    to = LocalServices.of(Libraries.create(directory.resolve("to"), 1 << 16));
  }

  @AfterEach
  void close() throws IOException {
    from.close();
    to.close();
  }

  private void checkIn(LocalServices library, String name) throws IOException {
    Path disk = Files.writeString(directory.resolve("disk"), name.repeat(4096));
    library.checkIn(CheckInRequest.of(disk, name), Progress.none());
  }

  @Test
  void preservesGlanceImageIds() throws IOException {
    checkIn(to, "another");
    checkIn(from, "web");
    GlanceImage image = GlanceImage.create(ID, "shop").with("os_distro", "debian").storedAs(1, 1);
    Libraries.serviceFiles(from).change(SavedImages.FOLDER + ID, _ -> image.toJson());
    new PushAll(from.transfer(), to.transfer(), Progress.none(), null, RateLimit.NONE).run(_ -> {});
    MirroredImages.copy(from, to);
    GlanceImage mirrored = Objects.requireNonNull(new SavedImages(to).get(ID));
    assertThat(mirrored.properties()).isEqualTo(image.properties());
    assertThat(mirrored.stored()).isEqualTo(to.image("web").id());
  }

  @Test
  void copiesAccountsUntilTheyChangeOnTheMirror() throws IOException {
    ServiceFiles source = Libraries.serviceFiles(from);
    ServiceFiles mirrored = Libraries.serviceFiles(to);
    add(from, "anna.test");
    assertThat(MirroredAccounts.copy(source, mirrored)).isTrue();
    add(from, "ben.test");
    assertThat(MirroredAccounts.copy(source, mirrored)).isTrue();
    assertThat(mirrored.read("accounts")).isEqualTo(source.read("accounts"));
    add(to, "carla.test");
    add(from, "dora.test");
    assertThat(MirroredAccounts.copy(source, mirrored)).isFalse();
    assertThat(mirrored.read("accounts")).contains("carla.test").doesNotContain("dora.test");
  }

  private static void add(LocalServices library, String name) throws IOException {
    try (AccountService accounts = Accounts.of(library)) {
      accounts.addAccount(new Account(name, Set.of(), false), null);
    }
  }
}
