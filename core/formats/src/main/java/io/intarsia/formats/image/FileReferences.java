package io.intarsia.formats.image;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Names of files in descriptors that are URI references (RFC 3986) by their specification. */
public final class FileReferences {
  private FileReferences() {}

  /** How the file may be called: first as written, since not all programs encode, then decoded. */
  public static List<String> spellings(String reference) {
    if (reference.indexOf('%') < 0) {
      return List.of(reference);
    }
    try {
      String decoded = URLDecoder.decode(reference.replace("+", "%2B"), StandardCharsets.UTF_8);
      return List.of(reference, decoded);
    } catch (IllegalArgumentException e) {
      return List.of(reference);
    }
  }
}
