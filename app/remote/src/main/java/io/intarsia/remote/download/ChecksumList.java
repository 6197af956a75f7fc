package io.intarsia.remote.download;

import io.intarsia.bytes.WrittenText;
import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.client.OutwardConnections;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A checksum list, read from a URL or a file.
 *
 * @param signer the fingerprint of the key that signed it; null without a keyring
 */
record ChecksumList(String text, @Nullable String signer) {
  private static final int MAX_BYTES = 8 << 20;
  private static final List<String> SIGNATURE_SUFFIXES = List.of(".gpg", ".sign", ".asc", ".sig");

  /** With a keyring, fails unless the list has a good signature. */
  static ChecksumList read(OutwardConnections network, String location, @Nullable String keyring)
      throws IOException {
    Keyring keys = keyring == null ? null : new Keyring(keyring, read(network, keyring));
    String name = Source.shown(location);
    byte[] file = read(network, location);
    ClearSigned inline = ClearSigned.of(WrittenText.plain(file));
    String text =
        new String(
            inline == null ? WrittenText.plain(file) : inline.textBytes(), StandardCharsets.UTF_8);
    if (keys == null) {
      return new ChecksumList(text, null);
    }
    if (inline != null) {
      return new ChecksumList(text, keys.verify(name, inline.textBytes(), inline.signatureBytes()));
    }
    for (String suffix : SIGNATURE_SUFFIXES) {
      byte[] signature = readIfPresent(network, location, suffix);
      if (Keyring.isSignature(signature)) {
        return new ChecksumList(text, keys.verify(name, file, signature));
      }
    }
    throw new LibraryException(
        "no signature found for "
            + name
            + ": it is not signed inline, and there is no signature file with the suffix "
            + String.join(", ", SIGNATURE_SUFFIXES));
  }

  private static byte[] read(OutwardConnections network, String location) throws IOException {
    if (WebAddress.isMeant(location)) {
      try (Response response = Response.get(network, WebAddress.parse(location), Map.of())) {
        return bounded(response.read(MAX_BYTES), location);
      }
    }
    if (Files.isDirectory(Path.of(location))) {
      throw new LibraryException(location + ": is a directory; specify a file");
    }
    try (InputStream in = Files.newInputStream(Path.of(location))) {
      return bounded(in.readNBytes(MAX_BYTES + 1), location);
    }
  }

  private static byte[] readIfPresent(OutwardConnections network, String location, String suffix)
      throws IOException {
    if (!WebAddress.isMeant(location)) {
      return Files.exists(Path.of(location + suffix))
          ? read(network, location + suffix)
          : new byte[0];
    }
    try (Response response =
        Response.get(network, WebAddress.parse(location).withSuffix(suffix), Map.of())) {
      // S3 answers 403 for a missing object.
      return response.status() == 404 || response.status() == 403
          ? new byte[0]
          : response.read(MAX_BYTES);
    }
  }

  private static byte[] bounded(byte[] file, String location) throws LibraryException {
    if (file.length > MAX_BYTES) {
      throw new LibraryException(
          Source.shown(location)
              + " is too large: a checksum list or keyring may have at most 8 MiB");
    }
    return file;
  }
}
