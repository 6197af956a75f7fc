package io.intarsia.remote.download;

import io.intarsia.bytes.security.Passwords;
import io.intarsia.library.error.LibraryException;
import java.util.Map;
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

  /** The next step after an {@link #objection}. */
  public static final String REMEDY =
      "run 'intarsia checkin' with https, --sha256 or --keyring, or set INTARSIA_INSECURE=1 on a trusted network"
          + " (see \"Downloads over http\" in docs/guides/upgrading.md)";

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

  /**
   * Says why the image must not be downloaded: neither TLS, a signature nor a pinned hash protects
   * it, and the user has not declared the network trusted. Returns null if it may be.
   */
  public @Nullable String objection(Map<String, String> environment) throws LibraryException {
    // A forged list can vouch for a forged image, since an https URL may then redirect to http.
    String decisive = checksums == null ? url : checksums;
    if (sha256 != null
        || keyring != null
        || !WebAddress.isUrl(decisive)
        || WebAddress.parse(decisive).isAuthenticated()
        || environment.getOrDefault("INTARSIA_INSECURE", "").equals("1")) {
      return null;
    }
    return "anyone on the network could forge " + shown(decisive);
  }

  static String shown(String location) throws LibraryException {
    return WebAddress.isUrl(location) ? WebAddress.parse(location).toString() : location;
  }

  @Override
  public String toString() {
    return "a download source";
  }
}
