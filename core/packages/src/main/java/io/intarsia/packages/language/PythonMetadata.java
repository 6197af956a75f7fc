package io.intarsia.packages.language;

import io.intarsia.bytes.ByteSource;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.PackageSink;
import io.intarsia.packages.files.Paragraphs;
import java.io.IOException;
import java.util.Set;

/** {@code METADATA} of a Python package, or the older {@code PKG-INFO}. */
public final class PythonMetadata {
  private static final Set<String> KEYS =
      Set.of("name", "version", "license", "license-expression");
  private static final String UNKNOWN = "UNKNOWN";

  private PythonMetadata() {}

  public static void read(ByteSource source, PackageSink packages) throws IOException {
    boolean[] isDone = new boolean[1];
    Paragraphs.read(
        source,
        KEYS,
        values -> {
          String name = values.get("name");
          if (name != null && !isDone[0]) {
            isDone[0] = true; // what follows is a description
            String licence = values.getOrDefault("license-expression", values.get("license"));
            packages.add(
                new InstalledPackage("python", name, values.getOrDefault("version", ""))
                    .withLicence(UNKNOWN.equals(licence) ? null : licence));
          }
        });
  }
}
