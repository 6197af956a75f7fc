package io.intarsia.remote.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompatibilityTest {
  @ParameterizedTest
  @CsvSource({
    "/library/v2/software, software, 2",
    "/library/v3/list, list, 3",
  })
  void acceptsCurrentClientsAndThoseOfTheLastRelease(String path, String operation, int version)
      throws IOException {
    assertThat(Compatibility.accept(path).name()).isEqualTo(operation);
    assertThat(Compatibility.responseVersion(path)).isEqualTo(version);
  }

  @ParameterizedTest
  @CsvSource({
    "/library/list, this client, 1",
    "/library/v2/live-force-discard, this client, 2",
    "/library/v2/later, the server, 2",
    "/library/v4/list, the server, 3",
  })
  void saysWhichSideToUpgrade(String path, String side, int version) {
    assertThatThrownBy(() -> Compatibility.accept(path)).hasMessageEndingWith("upgrade " + side);
    assertThat(Compatibility.responseVersion(path)).isEqualTo(version);
  }
}
