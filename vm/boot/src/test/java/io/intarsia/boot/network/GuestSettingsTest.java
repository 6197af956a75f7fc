package io.intarsia.boot.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuestSettingsTest {
  @ParameterizedTest
  @CsvSource({
    "http_proxy, http://me:secret@127.0.0.1:3128/, http://me:secret@10.0.2.2:3128/, 1",
    "all_proxy, socks5h://0.0.0.0, socks5h://10.0.2.2:1080, 1",
    "HTTPS_PROXY, https://127.0.0.1:8443, https://127.0.0.1:8443, 1",
    "http_proxy, 198.51.100.7:3128, 198.51.100.7:3128, 1",
    "http_proxy, http://127.0.0.1:99999, http://127.0.0.1:99999, 0",
    "http_proxy, '', '', 0",
    "NO_PROXY, 127.0.0.1:7000, 127.0.0.1:7000, 0",
  })
  void translatesProxies(String name, String onHost, String inGuest, int allowed)
      throws IOException {
    try (Background background = new Background()) {
      Routes routes = new Routes(new NetworkAccess(List.of(), Map.of(name, onHost)), background);
      assertThat(routes.variables()).isEqualTo(Map.of(name, inGuest));
      assertThat(routes.firewall().allowed()).hasSize(allowed);
    }
  }

  @Test
  void translatesTheResolver() {
    HostResolver resolver =
        HostResolver.parse(
            """
            nameserver 127.0.0.53 # local
            nameserver 127.0.0.1
            nameserver 198.51.100.53
            nameserver nonsense
            search corp.test . a,restrict=off
            options ndots:2
            """);
    assertThat(resolver.resolvConf())
        .isEqualTo(
            "nameserver 10.0.2.3\nnameserver 198.51.100.53\nsearch corp.test\noptions ndots:2\n");
    assertThat(resolver.netdev()).isEqualTo("user,id=net,dnssearch=corp.test");
  }
}
