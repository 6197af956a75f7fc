package io.intarsia.server.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.progress.Progress;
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

/** The rules on disks, names and administrators, which hold below all interfaces. */
@SuppressWarnings("NullAway.Init")
class SharedRulesTest {
  private static final Account BOSS = new Account("boss.test", Set.of("web.test"), true);

  private LocalServices library;
  private AccountService accounts;

  @BeforeEach
  void create(@TempDir Path home) throws IOException {
    library = LocalServices.of(Libraries.create(home.resolve("store"), 1 << 16));
    accounts = Accounts.of(library);
    accounts.addAccount(BOSS.withSubject("1"), null);
    Path disk = Files.write(home.resolve("disk"), new byte[4096]);
    library.checkIn(CheckInRequest.of(disk, "web"), Progress.none());
    library.checkIn(CheckInRequest.of(disk, "other"), Progress.none());
  }

  @AfterEach
  void close() throws IOException {
    accounts.close();
    library.close();
  }

  private void grant(String subject) throws IOException {
    library.changeAccess("web", List.of(new AccessGrant(subject, AccessRight.READ)));
  }

  @Test
  void anEmptyDiskIsRefused() {
    ByteSource empty = new MemorySource("the upload", new byte[0]);
    GivenImage upload = new GivenImage(null, empty, BackingFiles.none("the upload"), () -> {});
    CheckInRequest request = CheckInRequest.builder("web").build();
    assertThatThrownBy(() -> library.checkIn(upload, request, Progress.none()))
        .hasMessageContaining("the disk is empty");
  }

  @Test
  void unknownNamesNeedConfirmation() throws IOException {
    assertThatThrownBy(() -> grant("bos.test")).hasMessageContaining("unknown user");
    assertThatThrownBy(() -> grant("@wbe.test")).hasMessageContaining("unknown group");
    assertThatThrownBy(() -> library.setOwner("web", "bos.test"))
        .hasMessageContaining("unknown user");
    library.changeAccess("web", List.of(new AccessGrant("bos.test", null)));
    assertThat(library.image("web").details().access()).isEmpty();

    library.setOwner("other", "confirmed.test", true);
    List<String> known =
        List.of(
            "boss.test",
            "@web.test",
            "root",
            "@root",
            "@everybody",
            "openstack/p1",
            "confirmed.test");
    for (String subject : known) {
      grant(subject);
    }
    assertThat(library.image("web").details().access()).containsOnlyKeys(known);
  }

  @Test
  void oneAdministratorWhoCanLogInRemains() throws IOException {
    Account boss = BOSS.withSubject("1");
    Account deputy = new Account("deputy.test", Set.of(), true);
    accounts.addAccount(deputy, null);
    for (Account changed : List.of(boss.withAdministrator(false), boss.withDisabled(true))) {
      assertThatThrownBy(() -> accounts.changeAccount(changed))
          .hasMessageContaining("only administrator");
    }
    assertThatThrownBy(() -> accounts.removeAccount(boss.name()))
        .hasMessageContaining("only administrator");
    accounts.changeAccount(deputy.withSubject("2"));
    accounts.removeAccount(boss.name());
    assertThat(accounts.accounts()).extracting(Account::name).containsExactly("deputy.test");
  }
}
