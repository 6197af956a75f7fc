package io.intarsia.command.report;

import io.intarsia.bytes.security.Passwords;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.remote.download.Origin;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Says where a version was downloaded from and what was verified. */
final class OriginReport {
  private OriginReport() {}

  /** Versions that older releases stored have secret links in their notes. */
  private static @Nullable String shown(@Nullable String location) {
    return location == null ? null : Passwords.withoutLinks(location);
  }

  static void text(TextOutput text, int width, @Nullable Origin origin) throws IOException {
    if (origin == null) {
      return;
    }
    String algorithm = origin.checksum().algorithm();
    String list = shown(origin.source().checksums());
    if (origin.upstream() != null) {
      text.pair(width, "upstream", MessageLine.printable(origin.upstream()));
    }
    text.pair(
        width, "source", MessageLine.printable(Passwords.withoutLinks(origin.source().url())));
    text.pair(width, "checksum", MessageLine.printable(algorithm + " " + origin.checksum().hex()));
    text.pair(
        width,
        "verified",
        origin.isVerified()
            ? MessageLine.printable(
                algorithm
                    + " against "
                    + Objects.requireNonNullElse(list, origin.checksum().option()))
            : "no");
    if (list != null) {
      text.pair(
          width,
          "signature",
          origin.signer() == null
              ? "not checked"
              : MessageLine.printable(
                  "good, by key " + origin.signer() + " in " + shown(origin.source().keyring())));
    }
  }

  /// @param url without credentials; a query is replaced with `?***`
  /// @param upstream the name given to `checkin --upstream`
  /// @param algorithm `SHA-256` or `SHA-512`
  /// @param checksum of the downloaded file
  /// @param verified whether it was compared with `--sha256`, `--sha512` or `--checksums`
  /// @param checksums URL or path, as given to `checkin`
  /// @param keyring URL or path, as given to `checkin`
  /// @param signedBy fingerprint of the primary key that signed the list; null if no signature was
  ///   checked
  record SourceJson(
      String url,
      @Nullable String upstream,
      String algorithm,
      String checksum,
      boolean verified,
      @Nullable String checksums,
      @Nullable String keyring,
      @Nullable String signedBy) {
    static SourceJson of(Origin origin) {
      return new SourceJson(
          Objects.requireNonNull(shown(origin.source().url())),
          origin.upstream(),
          origin.checksum().algorithm(),
          origin.checksum().hex(),
          origin.isVerified(),
          shown(origin.source().checksums()),
          shown(origin.source().keyring()),
          origin.signer());
    }
  }
}
