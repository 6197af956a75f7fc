package io.intarsia.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SshAddressTest {
  @Test
  void quotesThePathForTheRemoteShell() throws IOException {
    SshAddress address = Objects.requireNonNull(SshAddress.parse("ssh:/me@[::1]:22/~/it's $x"));
    String command = "intarsia --store './it'\\''s $x' serve-ssh";
    assertThat(address.arguments()).containsExactly("-T", "-p", "22", "--", "me@::1", command);
    assertThat(SshAddress.storeOf(command)).isEqualTo("./it's $x");
    assertThat(address).hasToString("ssh://me@[::1]:22/~/it's $x");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-v/x", "-v@h/x", "me@-v/x", "h", "h:/x", "h:70000/x", "h;x/x", "h/\n"})
  void refusesMalformedUrls(String rest) {
    assertThatThrownBy(() -> SshAddress.parse("ssh://" + rest)).hasMessageContaining("invalid SSH");
  }
}
