package io.intarsia.packages.language;

import io.intarsia.bytes.ByteSource;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.PackageSink;
import io.intarsia.packages.files.InvalidFileException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A ZIP file in the cache of Yarn 2 or later, from which Node loads a package directly. */
public final class YarnArchive {
  /**
   * The package, its protocol and any version, their hash, and a checksum or the cache's format.
   */
  private static final Pattern NAME =
      Pattern.compile("-(?:npm-.+|[a-z][^-]*)-[0-9a-f]{10}-[0-9a-f]{1,10}\\.zip$");

  private static final int MAX_PATH_LENGTH = 4096;
  private static final int MAX_METADATA_BYTES = 32 << 20;

  private YarnArchive() {}

  /** Only the name tells, because the cache can be anywhere. */
  public static boolean isNamed(String name) {
    return name.endsWith(".zip") && NAME.matcher(name).find();
  }

  /** Reads the package and its bundled dependencies. */
  public static void read(ByteSource source, PackageSink packages) throws IOException {
    ZipDirectory zip = new ZipDirectory(source);
    long bytes = 0;
    for (ZipDirectory.Entry entry : zip.entries()) {
      for (InstalledPackage implied : packageAt(entry.name())) {
        bytes += Math.max(entry.bytes(), entry.packedBytes());
        if (bytes > MAX_METADATA_BYTES) {
          throw new InvalidFileException("its package.json files are too large");
        }
        List<InstalledPackage> stated = new ArrayList<>();
        NodePackage.read(zip.open(entry, MAX_METADATA_BYTES), stated::add);
        packages.add(stated.isEmpty() ? implied : stated.getFirst());
      }
    }
  }

  private static List<InstalledPackage> packageAt(String path) {
    return path.startsWith("node_modules/")
            && path.endsWith("/package.json")
            && path.length() <= MAX_PATH_LENGTH
        ? ImpliedPackage.at("/" + path)
        : List.of();
  }
}
