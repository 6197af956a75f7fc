package io.intarsia.boot.network;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An IPv4 or IPv6 packet in an Ethernet frame. Like QEMU, this follows no IPv6 extension headers.
 *
 * @param payload the offset in the frame at which the IP header ends
 */
record Packet(byte[] frame, boolean ipv6, int payload) {
  static final int ICMP = 1;
  static final int TCP = 6;
  static final int UDP = 17;
  static final int ICMP6 = 58;

  private static final int IP = 14;
  private static final int QUOTED_BYTES = 8;

  static boolean isArp(byte[] frame) {
    return frame.length >= IP && number(frame, 12) == 0x0806;
  }

  /** Returns null for other protocols, and for a truncated header. */
  static @Nullable Packet of(byte[] frame) {
    int type = frame.length > IP ? number(frame, 12) : 0;
    if (type != 0x0800 && type != 0x86dd) {
      return null;
    }
    boolean ipv6 = type == 0x86dd;
    int payload = IP + (ipv6 ? 40 : (frame[IP] & 15) * 4);
    boolean isValid =
        (frame[IP] >> 4 & 15) == (ipv6 ? 6 : 4) && payload >= IP + 20 && payload <= frame.length;
    return isValid ? new Packet(frame, ipv6, payload) : null;
  }

  private static int number(byte[] bytes, int offset) {
    return (bytes[offset] & 0xff) << 8 | (bytes[offset + 1] & 0xff);
  }

  int protocol() {
    return frame[IP + (ipv6 ? 6 : 9)] & 0xff;
  }

  boolean isFragment() {
    return !ipv6 && (number(frame, IP + 6) & 0x3fff) != 0;
  }

  /** An IPv4-mapped address becomes the IPv4 address to which a socket would connect. */
  InetAddress destination() {
    try {
      return InetAddress.getByAddress(address(1));
    } catch (UnknownHostException e) {
      throw new IllegalStateException(e);
    }
  }

  private byte[] address(int index) {
    int length = ipv6 ? 16 : 4;
    int offset = IP + (ipv6 ? 8 : 12) + index * length;
    return Arrays.copyOfRange(frame, offset, offset + length);
  }

  /** A byte of the payload; 0 beyond its end. */
  int at(int offset) {
    return payload + offset < frame.length ? frame[payload + offset] & 0xff : 0;
  }

  /** The destination port of TCP or UDP. */
  int port() {
    return at(2) << 8 | at(3);
  }

  /** The frame with the ICMP error "administratively prohibited", which the gateway sends back. */
  byte[] rejection() {
    int quoted = Math.min(frame.length, payload + QUOTED_BYTES) - IP;
    int icmpBytes = 8 + quoted;
    int icmp = IP + (ipv6 ? 40 : 20);
    ByteBuffer reply = ByteBuffer.allocate(icmp + icmpBytes);
    reply.put(frame, 6, 6).put(frame, 0, 6).put(frame, 12, 2);
    if (ipv6) {
      reply.putInt(6 << 28).putShort((short) icmpBytes).put((byte) ICMP6).put((byte) 64);
      reply.put(Slirp.GATEWAY6.getAddress()).put(address(0));
      reply.put((byte) 1).put((byte) 1).put(icmp + 8, frame, IP, quoted);
      // The sum includes both addresses, the length and the protocol.
      reply.putShort(icmp + 2, checksum(reply.array(), IP + 8, reply.limit(), icmpBytes + ICMP6));
    } else {
      reply.putInt(0x45 << 24 | (20 + icmpBytes)).putInt(0).putInt(64 << 24 | ICMP << 16);
      reply.put(Slirp.GATEWAY.getAddress()).put(address(0));
      reply.put((byte) 3).put((byte) 13).put(icmp + 8, frame, IP, quoted);
      reply.putShort(IP + 10, checksum(reply.array(), IP, icmp, 0));
      reply.putShort(icmp + 2, checksum(reply.array(), icmp, reply.limit(), 0));
    }
    return reply.array();
  }

  private static short checksum(byte[] bytes, int from, int to, int initial) {
    int sum = initial;
    for (int i = from; i < to; i++) {
      sum += (bytes[i] & 0xff) << ((i - from) % 2 == 0 ? 8 : 0);
    }
    sum = (sum & 0xffff) + (sum >>> 16);
    return (short) ~(sum + (sum >>> 16));
  }
}
