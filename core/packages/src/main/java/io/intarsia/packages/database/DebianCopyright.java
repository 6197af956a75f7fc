package io.intarsia.packages.database;

import io.intarsia.bytes.ByteSource;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.PackageSink;
import io.intarsia.packages.files.Paragraphs;
import io.intarsia.packages.files.TextFile;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Licences in {@code /usr/share/doc/PACKAGE/copyright}, where that is in machine-readable form. */
public final class DebianCopyright {
  private DebianCopyright() {}

  /** Emits a package that has only a licence: all short names, joined with "and". */
  public static void read(ByteSource source, PackageSink packages) throws IOException {
    Set<String> licences = new TreeSet<>();
    boolean[] isReadable = new boolean[1];
    Paragraphs.read(
        source,
        Set.of("format", "format-specification", "license"),
        values -> {
          isReadable[0] |= values.size() > (values.containsKey("license") ? 1 : 0);
          String licence = values.getOrDefault("license", "");
          if (isReadable[0] && !licence.isEmpty()) {
            licences.addAll(List.of(licence.split(",? and ", -1)));
          }
        });
    if (!licences.isEmpty()) {
      packages.add(
          InstalledPackage.of("dpkg", "", "")
              .withLicence(TextFile.value(String.join(" and ", licences))));
    }
  }
}
