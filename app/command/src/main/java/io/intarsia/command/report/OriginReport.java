package io.intarsia.command.report;

import io.intarsia.bytes.security.Passwords;
import io.intarsia.command.terminal.JsonOutput;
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

  static void json(JsonOutput json, @Nullable Origin origin) {
    if (origin != null) {
      json.object("source")
          .put("url", shown(origin.source().url()))
          .put("upstream", origin.upstream())
          .put("algorithm", origin.checksum().algorithm())
          .put("checksum", origin.checksum().hex())
          .put("verified", origin.isVerified())
          .put("checksums", shown(origin.source().checksums()))
          .put("keyring", shown(origin.source().keyring()))
          .put("signedBy", origin.signer())
          .endObject();
    }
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
}
