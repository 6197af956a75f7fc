package io.intarsia.cli.command.images;

import io.intarsia.remote.download.Source;
import io.intarsia.remote.download.WebAddress;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A short name for an image that is published at a stable URL.
 *
 * @param source always has a checksum list, which is signed, local or fetched over https
 * @param file the file that defines it; null if it is built in
 */
record Upstream(String name, String description, Source source, @Nullable String file) {

  /** What the download is checked against. */
  String verification() {
    if (source.keyring() != null) {
      return "signed checksum";
    }
    return WebAddress.isUrl(Objects.requireNonNull(source.checksums()))
        ? "checksum over https"
        : "checksum in a local file";
  }
}
