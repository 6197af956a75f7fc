package io.intarsia.command.inspect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.PathReference;
import java.net.URLDecoder;
import picocli.CommandLine.Model.OptionSpec;

/** Cockpit and systemd pass only UTF-8 arguments, but a guest's file names may be any bytes. */
final class EncodedPaths {
  private EncodedPaths() {}

  static OptionSpec.Builder option() {
    return OptionSpec.builder("--url-encoded")
        .hidden(true)
        .description("The path is URL-encoded, for the Cockpit page.");
  }

  static PathReference decode(PathReference encoded) throws LibraryException {
    try {
      String path = URLDecoder.decode(new String(encoded.path(), ISO_8859_1), ISO_8859_1);
      return new PathReference(encoded.image(), encoded.partition(), path.getBytes(ISO_8859_1));
    } catch (IllegalArgumentException e) {
      throw new LibraryException("invalid path: expected two hexadecimal digits after each %");
    }
  }
}
