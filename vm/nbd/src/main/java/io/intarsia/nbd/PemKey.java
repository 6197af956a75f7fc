package io.intarsia.nbd;

import io.intarsia.bytes.text.WrittenText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads private keys in PKCS #8, or in the traditional RSA and EC formats that certtool writes. */
final class PemKey {
  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN (RSA |EC |)PRIVATE KEY-----([A-Za-z0-9+/=\\s]*)-----END");

  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 0x04;
  private static final byte[] VERSION_0 = {0x02, 1, 0};

  private PemKey() {}

  /** Reads the first key in a file, using the algorithm of the certificate's public key. */
  static PrivateKey read(Path file, PublicKey certified)
      throws IOException, GeneralSecurityException {
    String pem =
        new String(WrittenText.plain(Files.readAllBytes(file)), StandardCharsets.ISO_8859_1);
    Matcher block = BLOCK.matcher(pem);
    if (!block.find()) {
      throw new IOException(
          pem.contains("ENCRYPTED")
              ? file + " is encrypted; decrypt it with 'openssl pkey -in " + file + " -out NEW'"
              : file + " contains no private key in PEM format");
    }
    byte[] key;
    try {
      key = Base64.getMimeDecoder().decode(block.group(2));
    } catch (IllegalArgumentException e) {
      throw new IOException(file + " contains an invalid private key: " + e.getMessage(), e);
    }
    if (!block.group(1).isEmpty()) {
      key = der(SEQUENCE, VERSION_0, algorithm(certified), der(OCTET_STRING, key));
    }
    return KeyFactory.getInstance(certified.getAlgorithm())
        .generatePrivate(new PKCS8EncodedKeySpec(key));
  }

  /** The AlgorithmIdentifier, which is the first element of an encoded public key. */
  private static byte[] algorithm(PublicKey key) {
    byte[] encoded = key.getEncoded();
    ByteBuffer in = ByteBuffer.wrap(encoded);
    readHeader(in);
    int start = in.position();
    int length = readHeader(in);
    return Arrays.copyOfRange(encoded, start, in.position() + length);
  }

  /** Skips the tag of a DER element and returns the length of its contents. */
  private static int readHeader(ByteBuffer in) {
    in.get();
    int first = in.get();
    int length = Math.max(first, 0);
    for (int left = first < 0 ? first & 0x7F : 0; left > 0; left--) {
      length = length << Byte.SIZE | Byte.toUnsignedInt(in.get());
    }
    return length;
  }

  private static byte[] der(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    int lengthBytes = Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
    if (length >= 0x80) {
      out.write(0x80 | lengthBytes);
    }
    for (int i = Math.max(1, lengthBytes) - 1; i >= 0; i--) {
      out.write(length >> (i * Byte.SIZE));
    }
    Arrays.stream(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }
}
