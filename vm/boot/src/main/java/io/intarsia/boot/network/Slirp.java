package io.intarsia.boot.network;

import java.net.Inet4Address;
import java.net.InetAddress;

/** The addresses of QEMU's user-mode network, which are its defaults. */
final class Slirp {
  /** QEMU connects to the host's 127.0.0.1 instead. */
  static final InetAddress GATEWAY = InetAddress.ofLiteral("10.0.2.2");

  /** QEMU connects to the host's ::1 instead. */
  static final InetAddress GATEWAY6 = InetAddress.ofLiteral("fec0::2");

  /** QEMU connects to the host's first IPv4 name server instead. */
  static final InetAddress DNS = InetAddress.ofLiteral("10.0.2.3");

  static final InetAddress DNS6 = InetAddress.ofLiteral("fec0::3");

  /** The arguments of the {@code ip} commands that configure a guest without DHCP. */
  static final String SETUP =
      """
      link set lo up
      link set eth0 up
      address add 10.0.2.15/24 dev eth0
      route add default via 10.0.2.2
      """;

  /** The same for IPv6. They fail if the guest's kernel lacks it. */
  static final String SETUP6 =
      """
      address add fec0::15/64 dev eth0
      route add ::/0 via fec0::2
      """;

  private Slirp() {}

  static boolean isOwn(InetAddress address) {
    byte[] bytes = address.getAddress();
    return address instanceof Inet4Address
        ? bytes[0] == 10 && bytes[1] == 0 && bytes[2] == 2
        : address.isSiteLocalAddress();
  }
}
