package io.intarsia.maintain.rebase.boot;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Files that a program compiles from others. If both sides changed one, neither copy is right, so
 * the image's program generates it again.
 */
enum GeneratedCache {
  LIBRARIES("/etc/ld\\.so\\.cache", "ldconfig"),
  DEBIAN_CERTIFICATES(
      "/etc/ssl/certs/(ca-certificates\\.crt|java/cacerts)", "update-ca-certificates"),
  RPM_CERTIFICATES("/etc/pki/ca-trust/extracted/.*", "update-ca-trust extract"),
  LOCALES("/usr/lib/locale/locale-archive", "locale-gen"),
  HARDWARE("/etc/udev/hwdb\\.bin", "systemd-hwdb update"),
  PACKAGED_HARDWARE("(/usr)?/lib/udev/hwdb\\.bin", "systemd-hwdb --usr update"),
  JOURNAL_CATALOG("/var/lib/systemd/catalog/database", "journalctl --update-catalog"),
  MAIL_ALIASES("/etc/aliases\\.db", "newaliases"),
  MAILCAP("/etc/mailcap", "update-mime"),
  MIME_TYPES("/usr/share/mime/(?!packages).*", "update-mime-database /usr/share/mime"),
  INFO_PAGES("/usr/share/info/dir(\\.old)?", "update-info-dir"),
  SCHEMAS(
      "/usr/share/glib-2\\.0/schemas/gschemas\\.compiled",
      "glib-compile-schemas /usr/share/glib-2.0/schemas");

  private final Pattern paths;
  private final String command;

  GeneratedCache(String paths, String command) {
    this.paths = Pattern.compile(paths);
    this.command = command;
  }

  static @Nullable GeneratedCache of(String path) {
    return Stream.of(values())
        .filter(each -> each.paths.matcher(path).matches())
        .findFirst()
        .orElse(null);
  }

  String command() {
    return command;
  }

  String program() {
    return command.split(" ", -1)[0];
  }
}
