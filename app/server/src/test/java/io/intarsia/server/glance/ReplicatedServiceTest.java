package io.intarsia.server.glance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.cloud.CloudImage;
import io.intarsia.library.cloud.GlanceImage;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.transfer.PushAll;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.user.Accounts;
import io.intarsia.remote.user.ReplicatedAccounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The service data that a local replica receives in addition to the images. */
class ReplicatedServiceTest {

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
    String id = from.cloudImages().all().getFirst().image().id();
    GlanceImage image =
        from.cloudImages()
            .changesBy("root")
            .change(id, each -> each.with("os_distro", "debian"))
            .image();
    new PushAll(from.transfer(), to.transfer(), Progress.none(), null, RateLimit.NONE).run(_ -> {});
    ReplicatedImages.copy(from, to);
    CloudImage replicated = to.cloudImages().find(id).orElseThrow();
    assertThat(replicated.image().properties()).isEqualTo(image.properties());
    assertThat(Objects.requireNonNull(replicated.stored()).name()).isEqualTo("web");
    assertThat(to.cloudImages().all()).hasSize(2);
  }

  @Test
  void copiesAccountsUntilTheyChangeOnTheReplica() throws IOException {
    ServiceFiles source = LocalServices.of(from).serviceFiles();
    ServiceFiles replicated = LocalServices.of(to).serviceFiles();
    add(from, "anna.test");
    assertThat(ReplicatedAccounts.copy(source, replicated)).isTrue();
    add(from, "ben.test");
    assertThat(ReplicatedAccounts.copy(source, replicated)).isTrue();
    assertThat(replicated.read("accounts")).isEqualTo(source.read("accounts"));
    add(to, "carla.test");
    add(from, "dora.test");
    assertThat(ReplicatedAccounts.copy(source, replicated)).isFalse();
    assertThat(replicated.read("accounts")).contains("carla.test").doesNotContain("dora.test");
  }

  private static void add(LocalServices library, String name) throws IOException {
    try (AccountService accounts = Accounts.of(library)) {
      accounts.addAccount(new Account(name, Set.of(), false), null);
    }
  }
}
