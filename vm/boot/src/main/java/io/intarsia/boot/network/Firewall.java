package io.intarsia.boot.network;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Decides which of a guest's frames QEMU's network may see. The frames are untrusted input.
 *
 * @param allowed TCP services, as the guest addresses them
 */
record Firewall(Set<InetSocketAddress> allowed) {
  private static final InetAddress BROADCAST = InetAddress.ofLiteral("255.255.255.255");

  /** The metadata services of EC2 and Compute Engine, whose IPv6 addresses are not link-local. */
  private static final Set<InetAddress> METADATA =
      Set.of(InetAddress.ofLiteral("fd00:ec2::254"), InetAddress.ofLiteral("fd20:ce::254"));

  private static final int DNS_PORT = 53;
  private static final int DHCP_PORT = 67;
  private static final int TCP_FLAGS = 13;
  private static final int ACK_OR_RST = 0x14;
  private static final int ROUTER_SOLICITATION = 133;
  private static final int NEIGHBOR_ADVERTISEMENT = 136;

  /** Whether all traffic to an address is permitted. */
  static boolean isOutside(InetAddress address) {
    ByteBuffer bytes = ByteBuffer.wrap(address.getAddress());
    int first = bytes.get(0) & 0xff;
    boolean isSpecial =
        address instanceof Inet4Address ? first == 0 || first >= 240 : bytes.getLong(0) == 0;
    return !(isSpecial
        || address.isLoopbackAddress()
        || address.isLinkLocalAddress()
        || address.isMulticastAddress()
        || Slirp.isOwn(address)
        || METADATA.contains(address));
  }

  /** Passes a frame to the network, or refuses it, so that the guest waits for no timeout. */
  void filter(byte[] frame, Consumer<byte[]> network, Consumer<byte[]> guest) {
    Packet packet = Packet.of(frame);
    if (packet == null ? Packet.isArp(frame) : permits(packet)) {
      network.accept(frame);
    } else if (packet != null
        && (packet.protocol() == Packet.TCP || packet.protocol() == Packet.UDP)
        && (frame[0] & 1) == 0) { // multicast gets no errors
      guest.accept(packet.rejection());
    }
  }

  private boolean permits(Packet packet) {
    InetAddress to = packet.destination();
    if (packet.ipv6() && to instanceof Inet4Address) {
      return false;
    } else if (isOutside(to)) {
      return true;
    } else if (packet.isFragment()) {
      return false; // another fragment could replace the port
    }
    boolean isGateway = to.equals(Slirp.GATEWAY) || to.equals(Slirp.GATEWAY6);
    boolean isDns = (to.equals(Slirp.DNS) || to.equals(Slirp.DNS6)) && packet.port() == DNS_PORT;
    // QEMU itself answers DHCP, neighbor discovery and pings of the gateway.
    return switch (packet.protocol()) {
      case Packet.TCP ->
          isDns
              || allowed.contains(new InetSocketAddress(to, packet.port()))
              // Forwarded connections come from the gateway. These flags cannot open a new one.
              || (isGateway && (packet.at(TCP_FLAGS) & ACK_OR_RST) != 0);
      case Packet.UDP ->
          isDns
              || (packet.port() == DHCP_PORT && (to.equals(BROADCAST) || to.equals(Slirp.GATEWAY)));
      case Packet.ICMP -> to.equals(Slirp.GATEWAY);
      case Packet.ICMP6 ->
          packet.ipv6()
              && packet.at(0) >= ROUTER_SOLICITATION
              && packet.at(0) <= NEIGHBOR_ADVERTISEMENT;
      default -> false;
    };
  }
}
