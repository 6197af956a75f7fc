package io.intarsia.boot.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Frames that no ordinary kernel sends. They exist only in memory. */
class FirewallTest {
  private static final Firewall FIREWALL =
      new Firewall(Set.of(new InetSocketAddress(Slirp.GATEWAY, 3128)));
  private static final int SYN = 2;

  private static byte[] frame(String to, int protocol, int port, int flags, int optionBytes) {
    byte[] address = InetAddress.ofLiteral(to).getAddress();
    ByteBuffer frame = ByteBuffer.allocate(100).position(12);
    if (to.contains(":")) {
      frame.putShort((short) 0x86dd).putInt(6 << 28).putInt(20 << 16 | protocol << 8 | 64);
      frame.position(frame.position() + 16);
      if (address.length == 4) {
        frame.putLong(0).putInt(0xffff);
      }
    } else {
      frame.putShort((short) 0x0800).putInt((0x45 + optionBytes / 4) << 24 | 86).putInt(0);
      frame.putInt(64 << 24 | protocol << 16).putInt(0);
    }
    frame.put(address).position(frame.position() + optionBytes);
    return frame.putInt(port).putLong(0).putShort((short) flags).array();
  }

  private static boolean passes(byte[] frame) {
    List<byte[]> passed = new ArrayList<>();
    FIREWALL.filter(frame, passed::add, _ -> {});
    return !passed.isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "198.51.100.7, true", "10.0.3.1, true", "2001:db8::7, true", "fd12::1, true",
    "127.0.0.1, false", "127.9.9.9, false", "0.0.0.0, false", "0.1.2.3, false",
    "10.0.2.2, false", "10.0.2.3, false", "10.0.2.77, false", "10.0.2.255, false",
    "255.255.255.255, false", "224.0.0.251, false", "169.254.77.7, false", "::, false",
    "::1, false", "::ffff:127.0.0.1, false", "::ffff:169.254.77.7, false", "::127.0.0.1, false",
    "fe80::7, false", "fec0::2, false", "fec0::3, false", "fec0::77, false",
    "ff02::1, false",
  })
  void passesOnlyWhatIsForTheOutside(String to, boolean expected) {
    assertThat(passes(frame(to, Packet.TCP, 7000, SYN, 0))).isEqualTo(expected);
    assertThat(passes(frame(to, Packet.UDP, 7000, 0, 0))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.2.2, 6, 3128, 2, true",
    "10.0.2.2, 17, 3128, 0, false",
    "::ffff:10.0.2.2, 6, 3128, 2, false",
    "10.0.2.2, 6, 40000, 18, true", // the answer to a forwarded connection
    "10.0.2.2, 6, 40000, 194, false", // SYN with ECN
    "10.0.2.3, 6, 53, 2, true",
    "fec0::3, 17, 53, 0, true",
    "10.0.2.2, 17, 53, 0, false",
    "255.255.255.255, 17, 67, 0, true",
    "127.0.0.1, 17, 67, 0, false",
  })
  void exceptionsAreNarrow(String to, int protocol, int port, int flags, boolean expected) {
    assertThat(passes(frame(to, protocol, port, flags, 0))).isEqualTo(expected);
  }

  @Test
  void optionsAndFragmentsDoNotHideThePort() {
    byte[] frame = frame("10.0.2.2", Packet.TCP, 7000, SYN, 4);
    ByteBuffer.wrap(frame).putInt(34, 3128);
    assertThat(passes(frame)).isFalse();

    frame = frame("10.0.2.2", Packet.TCP, 3128, SYN, 4);
    assertThat(passes(frame)).isTrue();
    frame[20] = 0x20;
    assertThat(passes(frame)).isFalse();
  }

  @Test
  void damagedFramesForLoopbackNeverPass() {
    long seed = Long.getLong("intarsia.seed", 1);
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    for (int i = 0; i < 20_000; i++) {
      boolean ipv6 = random.nextBoolean();
      byte[] frame = frame(ipv6 ? "::1" : "127.0.0.1", Packet.TCP, 7000, SYN, 0);
      frame[14 + random.nextInt(10)] = (byte) random.nextInt();
      assertThat(passes(Arrays.copyOf(frame, random.nextInt(frame.length)))).isFalse();
    }
  }
}
