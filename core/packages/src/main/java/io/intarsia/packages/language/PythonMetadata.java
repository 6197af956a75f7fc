package io.intarsia.packages.language;

import io.intarsia.bytes.ByteSource;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.PackageSink;
import io.intarsia.packages.files.InvalidFileException;
import io.intarsia.packages.files.Paragraphs;
import java.io.IOException;
import java.util.Arrays;
import java.util.Set;

/** {@code METADATA} of a Python package, or the older {@code PKG-INFO}. */
public final class PythonMetadata {
  private static final Set<String> KEYS =
      Set.of("name", "version", "license", "license-expression");
  private static final String UNKNOWN = "UNKNOWN";
  private static final byte[] ZIP_MAGIC = {'P', 'K', 3, 4};
  private static final String IN_EGG = "EGG-INFO/PKG-INFO";
  private static final int MAX_BYTES = 8 << 20;

  private PythonMetadata() {}

  /** Reads a zipped egg. Other formats that use the ending {@code .egg} are ignored. */
  public static void readEgg(ByteSource source, PackageSink packages) throws IOException {
    if (source.size() < ZIP_MAGIC.length
        || !Arrays.equals(source.read(0, ZIP_MAGIC.length), ZIP_MAGIC)) {
      return;
    }
    ZipDirectory egg = new ZipDirectory(source);
    ZipDirectory.Entry metadata =
        egg.entries().stream()
            .filter(entry -> entry.name().equals(IN_EGG) && entry.bytes() > 0)
            .findFirst()
            .orElseThrow(() -> new InvalidFileException(IN_EGG + " is missing or empty"));
    read(egg.open(metadata, MAX_BYTES), packages);
  }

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
                InstalledPackage.of("python", name, values.getOrDefault("version", ""))
                    .withLicence(UNKNOWN.equals(licence) ? null : licence));
          }
        });
  }
}
