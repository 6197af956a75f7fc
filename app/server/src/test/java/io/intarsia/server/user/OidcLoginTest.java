package io.intarsia.server.user;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.user.Accounts;
import io.intarsia.server.LibraryServer;
import io.intarsia.server.ServerSettings;
import io.intarsia.server.oidc.Admission;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Browser logins through a mock OpenID Connect provider. */
class OidcLoginTest {
  private MockIdentityProvider issuer;
  private LocalServices library;
  private LibraryServer server;
  private Browser browser;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    issuer = new MockIdentityProvider();
    library = LocalServices.of(Libraries.create(directory.resolve("store"), 1 << 16));
    serve(new Admission(Set.of(), true));
  }

  private void restart(Admission admission) throws Exception {
    browser.close();
    server.close();
    serve(admission);
  }

  private void serve(Admission admission) throws Exception {
    server =
        LibraryServer.start(
            library,
            new ServerSettings(
                null,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                null,
                issuer.settings(admission),
                List.of()),
            request -> null,
            message -> {},
            null);
    browser = new Browser("http://127.0.0.1:" + server.port());
  }

  @AfterEach
  void stop() throws IOException {
    browser.close();
    server.close();
    library.close();
    issuer.close();
  }

  private List<Account> accounts() throws IOException {
    try (AccountService accounts = Accounts.of(library)) {
      return accounts.accounts();
    }
  }

  private void add(Account account) throws IOException {
    try (AccountService accounts = Accounts.of(library)) {
      accounts.addAccount(account, null);
    }
  }

  @Test
  void createsAnAccountOnFirstLoginAndReusesIt() throws Exception {
    HttpResponse<String> page = browser.follow("/login/issuer?to=/");
    assertThat(page.statusCode()).isEqualTo(200);
    assertThat(page.body()).contains("anna.test");
    issuer.name = "renamed";
    issuer.groups = List.of("/db", "everybody");
    browser.follow("/login/issuer");
    assertThat(accounts()).hasSize(1);
    Account anna = accounts().getFirst();
    assertThat(anna.name()).isEqualTo("anna.test");
    assertThat(anna.groups()).containsExactly("db");
    assertThat(anna.administrator()).isFalse();
    assertThat(issuer.jwksRequests).hasValue(1);
  }

  @Test
  void admitsOnlyTheChosenGroupsOrElseExistingAccounts() throws Exception {
    Admission none = new Admission(Set.of(), false);
    restart(none);
    assertThat(browser.follow("/login/issuer").statusCode()).isEqualTo(401);
    restart(new Admission(Set.of("db"), false));
    assertThat(browser.follow("/login/issuer").statusCode()).isEqualTo(401);
    assertThat(accounts()).isEmpty();

    issuer.groups = List.of("web", "/db");
    assertThat(browser.follow("/login/issuer").statusCode()).isEqualTo(200);
    issuer.groups = List.of("web", "/other/db");
    assertThat(browser.follow("/login/issuer").statusCode()).isEqualTo(401);
    restart(none);
    assertThat(browser.follow("/login/issuer").statusCode()).isEqualTo(200);
  }

  /** As GitLab and Auth0 do. */
  @Test
  void acceptsUserInfoClaimsAndATrailingSlashInTheIssuer() throws Exception {
    issuer.userInfoOnly = true;
    issuer.issuerSuffix = "/";
    assertThat(browser.follow("/login/issuer").statusCode()).isEqualTo(200);
    assertThat(accounts()).extracting(Account::name).containsExactly("anna.test");
    assertThat(accounts().getFirst().groups()).containsExactly("web");
  }

  /** Links two accounts, as {@code user change --same-as} does. */
  private void link(String name, String other) throws IOException {
    Account account =
        accounts().stream().filter(each -> each.name().equals(other)).findFirst().orElseThrow();
    try (AccountService accounts = Accounts.of(library)) {
      accounts.removeAccount(other);
      accounts.changeAccount(new Account(name, Set.of(), true).withSubject(account.subject()));
    }
  }

  @Test
  void neverMatchesALocalAccountByNameAlone() throws Exception {
    add(new Account("anna.test", Set.of("ops"), true));
    browser.follow("/login/issuer");
    issuer.subject = "2";
    issuer.name = "root";
    browser.follow("/login/issuer");
    assertThat(accounts())
        .extracting(Account::name)
        .containsExactly("anna.test", "anna.test@127.0.0.1", "root@127.0.0.1");
    assertThat(accounts()).extracting(Account::administrator).containsExactly(true, false, false);
    link("anna.test", "anna.test@127.0.0.1");
    issuer.subject = "1";
    issuer.name = "anna.test";
    assertThat(browser.follow("/login/issuer?to=/account").body()).contains(">anna.test<");
  }

  @Test
  void rejectsInvalidIdTokens() throws Exception {
    for (MockIdentityProvider.Fault fault : MockIdentityProvider.Fault.values()) {
      issuer.fault = fault;
      assertThat(browser.follow("/login/issuer").statusCode())
          .as(fault.name())
          .isEqualTo(fault == MockIdentityProvider.Fault.NONE ? 200 : 401);
    }
  }

  /** Providers compare the redirect URI with the registered one. */
  @Test
  void usesTheBrowsersOriginInTheRedirectUri() throws Exception {
    String[] headers = {"Sec-Fetch-Site", "same-origin", "Referer", "https://images.example/login"};
    try (Browser behindProxy = new Browser("http://127.0.0.1:" + server.port(), headers)) {
      assertThat(behindProxy.open("/login/issuer").headers().firstValue("Location").orElseThrow())
          .contains("redirect_uri=https%3A%2F%2Fimages.example%2Flogin%2Fissuer%2Fback");
    }
  }

  /** Prevents login CSRF: a link must not log its recipient in to the sender's account. */
  @Test
  void rejectsACallbackFromAnotherBrowser() throws Exception {
    String address = browser.open("/login/issuer").headers().firstValue("Location").orElseThrow();
    String callback = browser.open(address).headers().firstValue("Location").orElseThrow();
    try (Browser other = new Browser("http://127.0.0.1:" + server.port())) {
      assertThat(other.open(callback).statusCode()).isEqualTo(401);
    }
  }
}
