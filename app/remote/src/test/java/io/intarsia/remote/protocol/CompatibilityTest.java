package io.intarsia.remote.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.packages.InstalledSoftware;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompatibilityTest {
  @ParameterizedTest
  @CsvSource({
    "/library/v2/software, '', SOFTWARE, 2",
    "/library/list, Intarsia-Working, LIST, 1",
    "/library/remove-but-v2, Intarsia-Working, REMOVE_BUT, 1",
    "/library/software, Intarsia-Working Intarsia-Origins, SOFTWARE, 1",
  })
  void acceptsCurrentClientsAndThoseOfTheLastRelease(
      String path, String headers, Operation operation, int version) throws IOException {
    assertThat(Compatibility.accept(path, headers::contains)).isEqualTo(operation);
    assertThat(Compatibility.responseVersion(path)).isEqualTo(version);
  }

  @ParameterizedTest
  @CsvSource({
    "/library/list, '', this client, 1",
    "/library/software, Intarsia-Working, this client, 1",
    "/library/edit-part, Intarsia-Working, this client, 1",
    "/library/v2/later, '', the server, 2",
    "/library/v3/list, '', the server, 2",
  })
  void saysWhichSideToUpgrade(String path, String headers, String side, int version) {
    assertThatThrownBy(() -> Compatibility.accept(path, headers::contains))
        .hasMessageEndingWith("upgrade " + side);
    assertThat(Compatibility.responseVersion(path)).isEqualTo(version);
  }

  @Test
  void sendsTheFlagWithoutWhichTheLastReleaseCallsAScanIncomplete() throws IOException {
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    Wire wire = new Wire(InputStream.nullInputStream(), sent, 0);
    wire.send(
        Protocol.RESULT, new InstalledSoftware(null, List.of(), List.of(), List.of(), List.of()));
    wire.flush();
    assertThat(sent.toString(StandardCharsets.UTF_8)).contains("\"hasOrigins\":true");
  }
}
