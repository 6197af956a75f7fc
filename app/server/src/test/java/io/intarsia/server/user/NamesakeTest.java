package io.intarsia.server.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.Principal;
import io.intarsia.live.LiveImages;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.user.Accounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new account reuses the name of a removed one. No local user has that name. */
class NamesakeTest {
  private static final String NAME = "former.user.of.this.test";
  private static final Account NEW = new Account(NAME, Set.of(), false);

  private LocalServices library;
  private AccountService accounts;

  @BeforeEach
  void create(@TempDir Path home) throws IOException {
    library = LocalServices.of(Libraries.create(home.resolve("store"), 1 << 16));
    accounts = Accounts.of(library);
    accounts.addAccount(NEW, null);
    Path disk = Files.write(home.resolve("disk"), new byte[4096]);
    try (Library own = user()) {
      own.checkIn(CheckInRequest.of(disk, "own"), Progress.none());
    }
    library.checkIn(CheckInRequest.of(disk, "shared"), Progress.none());
    library.changeAccess("shared", List.of(new AccessGrant(NAME, AccessRight.WRITE)));
    assertThat(visibleImages()).containsExactly("own", "shared");
  }

  @AfterEach
  void close() throws IOException {
    accounts.close();
    library.close();
  }

  private Library user() {
    return Libraries.forUser(library, new Principal(NAME, Set.of(), false));
  }

  private List<String> visibleImages() throws IOException {
    try (Library own = user()) {
      return own.list().stream().map(ImageSummary::name).toList();
    }
  }

  @Test
  void inheritsImagesOnlyOnRequest() throws IOException {
    accounts.removeAccount(NAME);
    assertThat(library.image("own").owner()).isEqualTo(NAME);
    accounts.addAccount(NEW, null);
    assertThat(visibleImages()).isEmpty();
    assertThat(library.image("own").owner()).isEqualTo(Account.former(NAME));
    accounts.changeAccount(NEW.withTakesOver(true));
    assertThat(visibleImages()).containsExactly("own", "shared");
    accounts.removeAccount(NAME);
    accounts.addAccount(NEW.withTakesOver(true), null);
    assertThat(visibleImages()).containsExactly("own", "shared");
  }

  @Test
  void rejectsTheNameWhileTheFormerUserHasLiveImages() throws IOException {
    try (Library own = user();
        LiveImages live = new LiveImages(own)) {
      live.createEmpty("machine", 4096);
    }
    accounts.removeAccount(NAME);
    assertThatThrownBy(() -> accounts.addAccount(NEW, null))
        .hasMessageContaining("live images: machine");
    accounts.addAccount(NEW.withTakesOver(true), null);
    assertThat(visibleImages()).containsExactly("own", "shared");
  }
}
