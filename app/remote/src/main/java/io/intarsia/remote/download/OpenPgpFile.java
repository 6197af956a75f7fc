package io.intarsia.remote.download;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.bouncycastle.bcpg.ArmoredInputStream;
import org.bouncycastle.bcpg.BCPGInputStream;
import org.bouncycastle.bcpg.PacketTags;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPPublicKeyRing;
import org.bouncycastle.openpgp.PGPSignature;
import org.bouncycastle.openpgp.operator.bc.BcKeyFingerprintCalculator;
import org.jspecify.annotations.Nullable;

/**
 * The public keys and signatures in a file (RFC 9580). Bouncy Castle stops at the first packet that
 * it does not know, such as a post-quantum key, so it is given only those that it can read.
 */
final class OpenPgpFile {
  private static final int KEYBOX_OPENPGP = 2;

  /** A packet with its header; the body begins at {@code body}. */
  private record Packet(int tag, byte[] bytes, int body) {
    /** The type follows the version, and in version 3 a length. */
    boolean isRevocation() {
      int at = body < bytes.length && bytes[body] <= 3 ? body + 2 : body + 1;
      return at < bytes.length
          && (bytes[at] == PGPSignature.KEY_REVOCATION
              || bytes[at] == PGPSignature.SUBKEY_REVOCATION);
    }
  }

  /** A key, a user ID or a user attribute, with the signatures on it. */
  private static final class Component {
    final int tag;
    final ByteArrayOutputStream packets = new ByteArrayOutputStream();
    boolean isReadable = true;

    Component(int tag) {
      this.tag = tag;
    }
  }

  private final List<PGPSignature> signatures = new ArrayList<>();
  private final List<PGPPublicKeyRing> certificates = new ArrayList<>();
  private boolean hasSkippedKeys;

  private OpenPgpFile(List<Packet> packets) {
    List<List<Component>> keys = new ArrayList<>();
    Component current = new Component(PacketTags.RESERVED);
    for (Packet packet : packets) {
      switch (packet.tag) {
        case PacketTags.SIGNATURE -> addSignature(packet, current);
        case PacketTags.PUBLIC_KEY,
            PacketTags.SECRET_KEY,
            PacketTags.PUBLIC_SUBKEY,
            PacketTags.SECRET_SUBKEY,
            PacketTags.USER_ID,
            PacketTags.USER_ATTRIBUTE -> {
          if (keys.isEmpty()
              || packet.tag == PacketTags.PUBLIC_KEY
              || packet.tag == PacketTags.SECRET_KEY) {
            keys.add(new ArrayList<>());
          }
          current = new Component(packet.tag);
          current.packets.writeBytes(packet.bytes);
          current.isReadable = isReadable(packet);
          keys.getLast().add(current);
        }
        default -> {} // trust, marker, padding and unknown packets
      }
    }
    keys.forEach(this::addCertificate);
  }

  /**
   * Reads binary or armored packets, or a GnuPG keybox. A truncated or garbled file counts as
   * empty, since the lost part could be a revocation.
   */
  static OpenPgpFile of(byte[] file) {
    try {
      return new OpenPgpFile(split(binary(file)));
    } catch (IOException | RuntimeException e) {
      return new OpenPgpFile(List.of());
    }
  }

  List<PGPPublicKeyRing> certificates() {
    return certificates;
  }

  /** All readable signatures, including those on keys. */
  List<PGPSignature> signatures() {
    return signatures;
  }

  boolean hasSkippedKeys() {
    return hasSkippedKeys;
  }

  private void addSignature(Packet packet, Component signed) {
    try {
      signatures.add(new PGPSignature(stream(packet)));
      signed.packets.writeBytes(packet.bytes);
    } catch (IOException | PGPException | RuntimeException e) {
      signed.isReadable &= !packet.isRevocation();
    }
  }

  private void addCertificate(List<Component> components) {
    ByteArrayOutputStream packets = new ByteArrayOutputStream();
    for (Component each : components) {
      hasSkippedKeys |= !each.isReadable;
      if (each.isReadable) {
        packets.writeBytes(each.packets.toByteArray());
      }
    }
    Component primary = components.getFirst();
    PGPPublicKeyRing certificate =
        primary.tag == PacketTags.PUBLIC_KEY && primary.isReadable ? certificate(packets) : null;
    if (certificate == null) {
      hasSkippedKeys = true;
    } else {
      certificates.add(certificate);
    }
  }

  private static @Nullable PGPPublicKeyRing certificate(ByteArrayOutputStream packets) {
    try {
      return new PGPPublicKeyRing(packets.toByteArray(), new BcKeyFingerprintCalculator());
    } catch (IOException | RuntimeException e) {
      return null;
    }
  }

  private static boolean isReadable(Packet packet) {
    try {
      return stream(packet).readPacket() != null;
    } catch (IOException | RuntimeException e) {
      return false;
    }
  }

  private static BCPGInputStream stream(Packet packet) {
    return new BCPGInputStream(new ByteArrayInputStream(packet.bytes));
  }

  /** Splits at the packet headers (RFC 9580, section 4.2). */
  private static List<Packet> split(byte[] file) throws IOException {
    ByteBuffer in = ByteBuffer.wrap(file);
    List<Packet> packets = new ArrayList<>();
    while (in.hasRemaining()) {
      int start = in.position();
      int first = in.get() & 0xFF;
      if (first < 0x80) {
        throw new IOException("not an OpenPGP packet");
      }
      boolean isLegacy = first < 0xC0;
      int length = isLegacy ? legacyLength(in, first & 3) : length(in);
      int body = in.position();
      in.position(Objects.checkFromIndexSize(body, length, in.limit()) + length);
      packets.add(
          new Packet(
              isLegacy ? first >> 2 & 0x0F : first & 0x3F,
              Arrays.copyOfRange(file, start, body + length),
              body - start));
    }
    return packets;
  }

  private static int legacyLength(ByteBuffer in, int type) {
    return switch (type) {
      case 0 -> in.get() & 0xFF;
      case 1 -> in.getShort() & 0xFFFF;
      case 2 -> in.getInt();
      default -> in.remaining();
    };
  }

  private static int length(ByteBuffer in) throws IOException {
    int first = in.get() & 0xFF;
    if (first < 192) {
      return first;
    } else if (first < 224) {
      return ((first - 192) << 8) + (in.get() & 0xFF) + 192;
    } else if (first == 255) {
      return in.getInt();
    }
    throw new IOException("only data packets may have partial lengths");
  }

  private static byte[] binary(byte[] file) throws IOException {
    ByteArrayOutputStream packets = new ByteArrayOutputStream();
    if (new String(file, StandardCharsets.ISO_8859_1).startsWith("KBXf", 8)) {
      // Each blob has its length at 0, its type at 4, and the offset and length of its key at 8.
      ByteBuffer box = ByteBuffer.wrap(file);
      for (int at = 0; at < file.length; at += Math.max(1, box.getInt(at))) {
        if (box.get(at + 4) == KEYBOX_OPENPGP) {
          int length = box.getInt(at + 12);
          packets.write(
              file,
              at + Objects.checkFromIndexSize(box.getInt(at + 8), length, box.getInt(at)),
              length);
        }
      }
      return packets.toByteArray();
    }
    // The armor is ASCII, but may follow the three bytes of a byte order mark.
    String[] blocks =
        new String(file, StandardCharsets.ISO_8859_1)
            .split("(?m)^(\\xEF\\xBB\\xBF)?-----BEGIN PGP ", -1);
    for (int i = 1; i < blocks.length; i++) {
      byte[] block = ("-----BEGIN PGP " + blocks[i]).getBytes(StandardCharsets.ISO_8859_1);
      try (ArmoredInputStream in = new ArmoredInputStream(new ByteArrayInputStream(block))) {
        in.transferTo(packets);
      }
    }
    return blocks.length == 1 ? file : packets.toByteArray();
  }
}
