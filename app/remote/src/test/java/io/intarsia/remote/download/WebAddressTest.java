package io.intarsia.remote.download;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class WebAddressTest {
  @Test
  void redirectsStayOnHttps() throws IOException {
    WebAddress address = WebAddress.parse("https://example.org/disk.img");
    assertThatThrownBy(() -> address.redirected("HTTP://example.org/disk.img"))
        .hasMessageContaining("refusing the insecure redirect");
    assertThatThrownBy(() -> address.redirected("file:///disk.img"))
        .hasMessageContaining("an invalid or non-HTTP URL");
  }
}
