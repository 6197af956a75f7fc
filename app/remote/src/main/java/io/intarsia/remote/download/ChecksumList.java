package io.intarsia.remote.download;

import io.intarsia.bytes.text.WrittenText;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A checksum list, read from a URL or a file.
 *
 * @param signer the fingerprint of the key that signed it; null without a keyring
 */
record ChecksumList(String text, @Nullable String signer) {
  private static final int MAX_BYTES = 8 << 20;
  private static final List<String> SIGNATURE_SUFFIXES = List.of(".gpg", ".sign", ".asc", ".sig");

  static Keyring keyring(WebClient client, String location) throws IOException {
    byte[] file = new Backoff(client).run(_ -> read(client, location));
    return new Keyring(Source.shown(location), file);
  }

  /** With a keyring, fails unless the list has a good signature. Makes a single attempt. */
  static ChecksumList read(WebClient client, String location, @Nullable Keyring keys)
      throws IOException {
    String name = Source.shown(location);
    byte[] file = read(client, location);
    String text;
    try {
      text = WrittenText.of(file);
    } catch (CharacterCodingException e) {
      throw unusable(location, "the checksum list " + name + " is not UTF-8 text");
    }
    ClearSigned inline = ClearSigned.of(text.getBytes(StandardCharsets.UTF_8));
    if (inline != null) {
      text = new String(inline.textBytes(), StandardCharsets.UTF_8);
    }
    if (keys == null) {
      return new ChecksumList(text, null);
    }
    byte[] signature = inline == null ? signature(client, location) : inline.signatureBytes();
    try {
      return new ChecksumList(
          text, keys.verify(name, inline == null ? file : inline.textBytes(), signature));
    } catch (LibraryException e) {
      throw unusable(location, String.valueOf(e.getMessage()));
    }
  }

  /** On the web, a list or its signature may have come from a stale or broken mirror. */
  static LibraryException unusable(String location, String message) {
    return WebAddress.isUrl(location)
        ? RetryableException.badMirror(message)
        : new LibraryException(message);
  }

  private static byte[] signature(WebClient client, String location) throws IOException {
    RetryableException failure = null;
    for (String suffix : SIGNATURE_SUFFIXES) {
      try {
        byte[] signature = readIfPresent(client, location, suffix);
        if (Keyring.isSignature(signature)) {
          return signature;
        }
      } catch (RetryableException e) {
        if (!e.retryAfter().isZero()) {
          throw e;
        }
        failure = e; // some servers answer 500 for a file that they lack
      }
    }
    throw failure != null
        ? failure
        : unusable(
            location,
            "no signature found for "
                + Source.shown(location)
                + ": it is not signed inline, and there is no signature file with the suffix "
                + String.join(", ", SIGNATURE_SUFFIXES));
  }

  private static byte[] read(WebClient client, String location) throws IOException {
    if (WebAddress.isUrl(location)) {
      try (Response response = client.get(WebAddress.parse(location))) {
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

  private static byte[] readIfPresent(WebClient client, String location, String suffix)
      throws IOException {
    if (!WebAddress.isUrl(location)) {
      return Files.exists(Path.of(location + suffix))
          ? read(client, location + suffix)
          : new byte[0];
    }
    try (Response response = client.get(WebAddress.parse(location).withSuffix(suffix))) {
      // S3 answers 403 for a missing object.
      return List.of(403, 404, 410).contains(response.status())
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
