package io.intarsia.packages.database;

import io.intarsia.bytes.ByteSource;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.PackageOrigin;
import io.intarsia.packages.PackageOrigin.Publisher;
import io.intarsia.packages.PackageSink;
import io.intarsia.packages.files.Paragraphs;
import io.intarsia.packages.files.TextFile;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads Debian's {@code /var/lib/dpkg/status}, or the {@code status.d} files of distroless images.
 * A package with only its conffiles left is not installed.
 */
public final class DpkgStatus {
  private static final Set<String> KEYS =
      Set.of("package", "status", "version", "architecture", "source", "section", "maintainer");

  private static final Set<String> NOT_INSTALLED = Set.of("not-installed", "config-files");

  private DpkgStatus() {}

  /** Reads a whole database, and fails at its end if it is truncated. */
  public static void read(ByteSource source, PackageSink packages) throws IOException {
    readEntries(source, packages);
    TextFile.requireComplete(source, "Version:", "Maintainer:", "Installed-Time:"); // dpkg, opkg
  }

  /** Reads a file of {@code status.d}, which often lacks the final newline. */
  public static void readEntries(ByteSource source, PackageSink packages) throws IOException {
    Paragraphs.read(
        source,
        KEYS,
        values -> {
          String status = values.getOrDefault("status", "");
          if (!values.getOrDefault("package", "").isEmpty()
              && !NOT_INSTALLED.contains(status.substring(status.lastIndexOf(' ') + 1))) {
            packages.add(of(values));
          }
        });
  }

  private static InstalledPackage of(Map<String, String> values) {
    String name = values.getOrDefault("package", "");
    String version = values.getOrDefault("version", "");
    String source = values.getOrDefault("source", "");
    int bracket = source.indexOf('(');
    String sourceVersion =
        bracket < 0 ? version : source.substring(bracket + 1).replace(")", "").strip();
    String sourceName = bracket < 0 ? source : source.substring(0, bracket).strip();
    return new InstalledPackage(
            "dpkg",
            name,
            version,
            values.getOrDefault("architecture", ""),
            ifDifferent(sourceName, name),
            ifDifferent(sourceVersion, version),
            values.get("section"),
            null,
            "",
            null,
            null,
            null)
        .withOrigin(new PackageOrigin(Publisher.UNKNOWN, values.get("maintainer"), null, null));
  }

  static @Nullable String ifDifferent(String value, String usual) {
    return value.isEmpty() || value.equals(usual) ? null : value;
  }
}
