package io.intarsia.server.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class InvocationTest {
  private static final String URL = "https://images.example.org";

  @Test
  void anAdministratorUsesTheDirectoryOnlyOnItsHost() throws IOException {
    Invocation invocation = new Invocation("/srv/my store", URL);
    String here = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    assertThat(invocation.complete("intarsia backup web", here))
        .isEqualTo("sudo intarsia --store '/srv/my store' backup web");
    assertThat(invocation.complete("intarsia backup web", "other.invalid"))
        .isEqualTo("sudo intarsia --store " + URL + " backup web");
  }

  @Test
  void otherUsersGetTheServerForCommandsThatCanUseIt() {
    Invocation invocation = new Invocation(null, URL);
    assertThat(invocation.complete("intarsia verify web"))
        .isEqualTo("intarsia --store " + URL + " verify web");
    assertThat(invocation.complete("intarsia repair")).isEqualTo("sudo intarsia repair");
    assertThat(invocation.complete("intarsia run web")).isEqualTo("sudo intarsia run web");
    assertThat(invocation.complete("intarsia rebase web --onto base"))
        .isEqualTo("intarsia --store " + URL + " rebase web --onto base");
  }
}
