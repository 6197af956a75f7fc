package io.intarsia.bytes.security;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "cannot reach http://anna:hunter2@host:80/images",
        "'https://hunter2@host' is no address",
        "https:/anna:hunter2@host: there is no such file",
        "jdbc:postgresql://anna:p@s/s:hunter2@db1,db2/images is refused",
        "jdbc:postgresql://db/images?user=anna&password=hunter2&ssl=true",
        "GET https://host/o?X-Amz-Security-Token=hunter2",
        "postgres://:hunter2@/db",
        "HTTPS:/hunter2@host: there is no such file",
        "invalid SSH URL 'ssh://anna:hunter2@host/srv'",
        "invalid SSH URL 'ssh://anna@example.org:hunter2@host/srv'",
        "qemu+ssh://root:hunter2@host/system",
      })
  void redactsCredentials(String message) {
    assertThat(Passwords.hidden(message)).doesNotContain("hunter2").contains("...");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://host:8470/images/debian@1 and web@2",
        "https://[::1]:8470/debian@1",
        "unix:/run/intarsia/socket: debian@1",
        "expected ssh://[USER@]HOST[:PORT]/PATH",
        "the password is wrong: anna@example.org",
      })
  void keepsMessagesWithoutCredentials(String message) {
    assertThat(Passwords.hidden(message)).isEqualTo(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "intarsia restore web-before-restore@1 --replace --store ssh://vault@host:2222/srv/a@b",
        "intarsia --store 'ssh://anna@example.org@[::1]:22/~/store' undelete web@2",
        "virsh -c qemu+ssh://root@kvm1/system start web",
        "virsh -c qemu+libssh2://root@kvm1/system start web",
        "intarsia --store unix:/run@1/socket cat web@1:/getty@.service",
        "intarsia mirror usb:/backup@home",
      })
  void keepsSuggestedCommandsIntact(String command) {
    assertThat(Passwords.hidden(command)).isEqualTo(command);
  }

  @Test
  void keepsRestOfUrl() {
    assertThat(Passwords.hidden("a http://u:p@host/x, https://t@other:1"))
        .isEqualTo("a http://...@host/x, https://...@other:1");
  }
}
