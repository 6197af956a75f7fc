package io.intarsia.packages.advisory;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The source package behind one that is signed for Secure Boot. Debian and Ubuntu sign in a source
 * package of its own, such as {@code linux-signed-amd64}, and advisories name {@code linux}.
 */
record SignedSource(String name, String version) {
  private static final String ARCHITECTURE = "(?:-(?:amd64|arm64|i386))";
  private static final Pattern KERNEL =
      Pattern.compile("linux-signed(-.+?)??" + ARCHITECTURE + "?");
  private static final Pattern OTHER =
      Pattern.compile("(grub-efi|fwupd|shim-helpers)" + ARCHITECTURE + "-signed|shim-signed");

  /** Has a plus where the revision begins: {@code 1+2.06+13+deb12u1}. */
  private static final Pattern VERSION = Pattern.compile("(?:1\\+)?([^+]+(?:\\+dfsg\\d*)?)\\+(.+)");

  /** Ends with that of the source: {@code 1.51~1+deb12u1+16.1-2~deb12u1}. */
  private static final Pattern BEFORE_SHIM = Pattern.compile("^.*\\+(?=[^+]+-)");

  /** Takes an installed package's source name and version; returns null if it is not signed. */
  static @Nullable SignedSource of(String source, String version) {
    Matcher kernel = KERNEL.matcher(source);
    if (kernel.matches()) {
      String line = kernel.group(1);
      return new SignedSource("linux" + (line == null ? "" : line), version);
    }
    Matcher other = OTHER.matcher(source);
    if (!other.matches()) {
      return null;
    }
    String kind = other.group(1);
    if (kind == null) {
      return new SignedSource("shim", BEFORE_SHIM.matcher(version).replaceFirst(""));
    }
    String name =
        switch (kind) {
          case "grub-efi" -> "grub2";
          case "fwupd" -> "fwupd-efi";
          default -> "shim";
        };
    return new SignedSource(name, VERSION.matcher(version).replaceFirst("$1-$2"));
  }
}
