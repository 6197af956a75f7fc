package io.intarsia.maintain.rebase.rpm;

import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.packages.PackageDirectory;
import io.intarsia.packages.rpm.RpmDependency;
import io.intarsia.packages.rpm.RpmFile;
import io.intarsia.packages.rpm.RpmPackage;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.zip.GZIPOutputStream;

/**
 * Writes the rpm-md index that dnf, yum and zypper read. It has no weak dependencies: the base has
 * already decided on them, and they must not bring back what the image removed.
 */
final class RpmRepository {
  private RpmRepository() {}

  static void writeIndex(PackageDirectory directory, List<RpmArchive> archives) throws IOException {
    Path index = Files.createDirectory(directory.path().resolve("repodata"));
    Path primary = index.resolve("primary.xml.gz");
    Path fileLists = index.resolve("filelists.xml.gz");
    try (Writer packages = open(primary);
        Writer files = open(fileLists)) {
      packages.write(
          """
          <?xml version="1.0" encoding="UTF-8"?>
          <metadata xmlns="http://linux.duke.edu/metadata/common" \
          xmlns:rpm="http://linux.duke.edu/metadata/rpm" packages="%d">
          """
              .formatted(archives.size()));
      files.write(
          """
          <?xml version="1.0" encoding="UTF-8"?>
          <filelists xmlns="http://linux.duke.edu/metadata/filelists" packages="%d">
          """
              .formatted(archives.size()));
      for (RpmArchive each : archives) {
        String id = PackageDirectory.sha256(each.path());
        writePackage(each.pkg(), id, each.path(), packages);
        writeFileList(each.pkg(), id, files);
      }
      packages.write("</metadata>\n");
      files.write("</filelists>\n");
    }
    directory.write(
        "repodata/repomd.xml",
        """
        <?xml version="1.0" encoding="UTF-8"?>
        <repomd xmlns="http://linux.duke.edu/metadata/repo">
        %s%s</repomd>
        """
            .formatted(reference("primary", primary), reference("filelists", fileLists)));
  }

  private static Writer open(Path file) throws IOException {
    return new BufferedWriter(
        new OutputStreamWriter(
            new GZIPOutputStream(Files.newOutputStream(file)), StandardCharsets.UTF_8));
  }

  private static String reference(String type, Path file) throws IOException {
    return """
    <data type="%s"><checksum type="sha256">%s</checksum><location href="repodata/%s"/>
    <timestamp>1</timestamp><size>%d</size></data>
    """
        .formatted(type, PackageDirectory.sha256(file), file.getFileName(), Files.size(file));
  }

  /** yum looks for most required files only here, and zypper only in the primary index. */
  private static void writeFileList(RpmPackage pkg, String id, Writer out) throws IOException {
    out.write(
        "<package pkgid=\"%s\" name=\"%s\" arch=\"%s\"><version %s/>\n"
            .formatted(id, escape(pkg.name()), escape(pkg.architecture()), version(pkg.version())));
    writeFiles(pkg, out);
    out.write("</package>\n");
  }

  private static void writeFiles(RpmPackage pkg, Writer out) throws IOException {
    for (RpmFile each : pkg.files()) {
      out.write("<file>" + escape(decode(each.path())) + "</file>\n");
    }
  }

  private static void writePackage(RpmPackage pkg, String id, Path file, Writer out)
      throws IOException {
    out.write(
        """
        <package type="rpm"><name>%s</name><arch>%s</arch><version %s/>
        <checksum type="sha256" pkgid="YES">%s</checksum><size package="%d"/><location href="%s"/>
        <format><rpm:vendor>%s</rpm:vendor><rpm:sourcerpm>%s</rpm:sourcerpm>
        """
            .formatted(
                escape(pkg.name()),
                escape(pkg.architecture()),
                version(pkg.version()),
                id,
                Files.size(file),
                file.getFileName(),
                escape(pkg.vendor()),
                escape(pkg.sourcePackage())));
    for (RpmDependency.Kind kind : RpmDependency.Kind.values()) {
      String element = "rpm:" + kind.name().toLowerCase(Locale.ROOT);
      out.write("<" + element + ">\n");
      for (RpmDependency each : pkg.dependencies(kind)) {
        out.write(each.name().startsWith("rpmlib(") ? "" : entry(each));
      }
      out.write("</" + element + ">\n");
    }
    writeFiles(pkg, out);
    out.write("</format></package>\n");
  }

  private static String entry(RpmDependency dependency) {
    String range =
        dependency.comparison().isEmpty()
            ? ""
            : " flags=\"" + dependency.comparison() + "\" " + version(decode(dependency.version()));
    return "<rpm:entry name=\"%s\"%s%s/>\n"
        .formatted(
            escape(decode(dependency.name())),
            range,
            dependency.isForScriptlet() ? " pre=\"1\"" : "");
  }

  /** The attributes for {@code [EPOCH:]VERSION[-RELEASE]}. */
  private static String version(String text) {
    int colon = text.indexOf(':');
    int dash = text.lastIndexOf('-');
    int end = dash > colon ? dash : text.length();
    return "epoch=\"%s\" ver=\"%s\"%s"
        .formatted(
            colon < 0 ? "0" : escape(text.substring(0, colon)),
            escape(text.substring(colon + 1, end)),
            dash > colon ? " rel=\"" + escape(text.substring(dash + 1)) + "\"" : "");
  }

  private static String decode(String bytes) {
    return new String(SystemFiles.bytes(bytes), StandardCharsets.UTF_8);
  }

  private static String escape(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replaceAll("[\\x00-\\x1f\\x{fffe}\\x{ffff}]", "?");
  }
}
