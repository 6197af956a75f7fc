package io.intarsia.backup.restore.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.backup.libvirt.Xml;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NetworksTest {
  private static final Networks HOST =
      new Networks(Set.of("lan", "off"), Set.of("lan"), Set.of("br1"), Set.of("br1", "eth1"), null);
  private static final String DOMAIN =
      """
      <domain><devices><interface type='user'/>
      <interface type='bridge'><source bridge='br0'/><virtualport type='openvswitch'/></interface>
      <interface type='network'><source network='off' portgroup='a'/></interface>
      <interface type='direct'><source dev='eth0' mode='vepa'/></interface>
      </devices></domain>
      """;

  @Test
  void reportsMissingAndInactiveNetworks() throws IOException {
    HostFindings findings = new HostFindings();
    HOST.check(Xml.parse(DOMAIN), findings);
    assertThat(findings.obstacles()).hasSize(3);
    assertThat(findings.obstacles().toString())
        .contains("no bridge 'br0'", "net-start off", "no interface 'eth0'");
  }

  @Test
  void distinguishesAListingFailureFromAMissingNetwork() throws IOException {
    HostFindings findings = new HostFindings();
    new Networks(Set.of(), Set.of(), Set.of("br0"), Set.of("br0", "eth0"), "the daemon is down")
        .check(Xml.parse(DOMAIN), findings);
    assertThat(findings.obstacles())
        .containsExactly("the VM needs the network 'off', but the daemon is down");
  }

  @Test
  void aMappingChangesTheInterfaceTypeAsNeeded() throws IOException {
    Xml domain = Xml.parse(DOMAIN);
    HostFindings findings = new HostFindings();
    HOST.map(domain, Map.of("br0", "lan", "off", "br1", "eth0", "eth1"), findings);
    HOST.check(domain, findings);
    assertThat(findings.obstacles()).isEmpty();
    assertThat(domain.toString().replace('"', '\''))
        .contains(
            "<interface type='network'><source network='lan'/></interface>",
            "<interface type='bridge'><source bridge='br1'/></interface>",
            "<interface type='direct'><source dev='eth1' mode='vepa'/></interface>");
    assertThatThrownBy(() -> HOST.map(domain, Map.of("lan", "wan"), findings))
        .hasMessageContainingAll("'wan'", "br1, lan, off");
  }
}
