package io.intarsia.packages.database;

import io.intarsia.bytes.ByteSource;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.PackageSink;
import io.intarsia.packages.files.Paragraphs;
import java.io.IOException;
import java.util.Set;

/**
 * Reads the database of opkg. Its {@code status} has dpkg's format, but leaves the source, section
 * and licence to {@code info/PACKAGE.control}.
 */
public final class OpkgDatabase {
  private OpkgDatabase() {}

  public static void readStatus(ByteSource source, PackageSink packages) throws IOException {
    // opkg's Source field is a path in the build tree, not a name.
    DpkgStatus.read(
        source,
        each ->
            packages.add(
                new InstalledPackage(
                    "opkg",
                    each.name(),
                    each.version(),
                    each.architecture(),
                    null,
                    null,
                    each.section(),
                    null,
                    "",
                    null,
                    null,
                    null)));
  }

  /** Emits the package with the details from its control file. */
  public static void readControl(
      InstalledPackage installed, ByteSource source, PackageSink packages) throws IOException {
    Paragraphs.read(
        source,
        Set.of("sourcename", "section", "license"),
        values ->
            packages.add(
                new InstalledPackage(
                    installed.manager(),
                    installed.name(),
                    installed.version(),
                    installed.architecture(),
                    DpkgStatus.ifDifferent(values.getOrDefault("sourcename", ""), installed.name()),
                    null,
                    values.get("section"),
                    DpkgStatus.ifDifferent(values.getOrDefault("license", ""), ""),
                    installed.path(),
                    null,
                    null,
                    null)));
  }
}
