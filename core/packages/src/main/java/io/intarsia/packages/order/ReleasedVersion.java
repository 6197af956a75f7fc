package io.intarsia.packages.order;

import org.jspecify.annotations.Nullable;

/** The parts of {@code [epoch:]version[-release]}, as rpm and pacman cut it. */
record ReleasedVersion(String epoch, String version, @Nullable String release) {

  static ReleasedVersion of(String text) {
    int colon = Digits.end(text, 0);
    boolean hasEpoch = colon < text.length() && text.charAt(colon) == ':';
    String rest = hasEpoch ? text.substring(colon + 1) : text;
    int hyphen = rest.lastIndexOf('-');
    return new ReleasedVersion(
        hasEpoch ? text.substring(0, colon) : "",
        hyphen < 0 ? rest : rest.substring(0, hyphen),
        hyphen < 0 ? null : rest.substring(hyphen + 1));
  }
}
