package io.intarsia.server.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InvocationTest {
  private static final String URL = "https://images.example.org";

  @Test
  void anAdministratorUsesTheDirectoryOnlyOnItsHost() throws IOException {
    Invocation invocation = new Invocation("/srv/my store", URL, false);
    String here = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    assertThat(invocation.complete("intarsia backup web", here))
        .isEqualTo("sudo intarsia --store '/srv/my store' backup web");
    assertThat(invocation.complete("intarsia backup web", "other.invalid"))
        .isEqualTo("sudo intarsia --store " + URL + " backup web");
  }

  @Test
  void aUsersOwnStoreNeedsSudoOnlyForLibvirt(@TempDir Path home) throws IOException {
    Path store = home.resolve("store");
    try (LocalServices library = LocalServices.of(Libraries.create(store, 64 << 10))) {
      if ((int) Files.getAttribute(store, "unix:uid") < 1000) {
        assertThat(Invocation.of(library, URL).sudo()).isEqualTo("sudo ");
      }
      assumeTrue(giveToRegularUser(store), "needs a regular user, or the right to change owners");
      Invocation invocation = Invocation.of(library, URL);
      assertThat(invocation.complete("intarsia patch web"))
          .isEqualTo("intarsia --store " + store + " patch web");
      assertThat(invocation.complete("intarsia backup --all")).startsWith("sudo ");
      assertThat(invocation.complete("intarsia restore web@1")).startsWith("sudo ");
    }
  }

  private static boolean giveToRegularUser(Path directory) {
    try {
      if ((int) Files.getAttribute(directory, "unix:uid") < 1000) {
        Files.setAttribute(directory, "unix:uid", 1000);
      }
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  @Test
  void otherUsersGetTheServerForCommandsThatCanUseIt() {
    Invocation invocation = Invocation.remote(URL);
    assertThat(invocation.complete("intarsia verify web"))
        .isEqualTo("intarsia --store " + URL + " verify web");
    assertThat(invocation.complete("intarsia repair")).isEqualTo("sudo intarsia repair");
    assertThat(invocation.complete("intarsia run web")).isEqualTo("sudo intarsia run web");
    assertThat(invocation.complete("intarsia rebase web --onto base"))
        .isEqualTo("intarsia --store " + URL + " rebase web --onto base");
  }
}
