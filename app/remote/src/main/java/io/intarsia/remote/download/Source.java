package io.intarsia.remote.download;

import io.intarsia.bytes.security.Passwords;
import io.intarsia.library.error.LibraryException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where to download an image, and how to verify it. The URLs may contain credentials.
 *
 * @param sha256 the required SHA-256 or SHA-512 in lower case
 * @param checksums the URL or absolute path of a checksum list
 * @param keyring the https URL or absolute path of the keys that may sign the list
 */
public record Source(
    String url, @Nullable String sha256, @Nullable String checksums, @Nullable String keyring) {

  /** The form that may be stored and shown. */
  public Source withoutSecrets() throws LibraryException {
    return new Source(
        shown(url),
        sha256,
        checksums == null ? null : shown(checksums),
        keyring == null ? null : shown(keyring));
  }

  /**
   * Whether {@link #withoutSecrets} has removed a query or a link, without which a URL is useless.
   */
  public boolean isIncomplete() {
    return Stream.of(url, checksums, keyring)
        .anyMatch(each ->
            each != null
                && (each.endsWith(WebAddress.HIDDEN_QUERY)
                    || each.contains(Passwords.HIDDEN_LINK)));
  }

  static String shown(String location) throws LibraryException {
    return WebAddress.isUrl(location) ? WebAddress.parse(location).toString() : location;
  }

  @Override
  public String toString() {
    return "a download source";
  }
}
