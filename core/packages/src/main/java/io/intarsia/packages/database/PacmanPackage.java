package io.intarsia.packages.database;

import io.intarsia.bytes.ByteSource;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.PackageSink;
import io.intarsia.packages.files.TextFile;
import java.io.IOException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;

/** Arch's {@code /var/lib/pacman/local/PACKAGE/desc}: a key as {@code %NAME%}, then its values. */
public final class PacmanPackage {
  private static final Set<String> KEYS =
      Set.of("%NAME%", "%VERSION%", "%ARCH%", "%BASE%", "%GROUPS%", "%LICENSE%");

  private PacmanPackage() {}

  public static void read(ByteSource source, PackageSink packages) throws IOException {
    Map<String, String> values = new HashMap<>();
    String key = "";
    Iterator<String> lines = TextFile.lines(source).iterator();
    while (lines.hasNext()) {
      String line = TextFile.value(lines.next());
      if (line.length() > 2 && line.startsWith("%") && line.endsWith("%")) {
        key = line;
      } else if (!line.isEmpty() && KEYS.contains(key)) {
        values.merge(key, line, (all, next) -> TextFile.value(all + " and " + next));
      }
    }
    String name = values.get("%NAME%");
    if (name == null || !values.containsKey("%VERSION%")) {
      throw TextFile.truncated();
    }
    String base = values.get("%BASE%");
    packages.add(
        new InstalledPackage(
            "pacman",
            name,
            values.getOrDefault("%VERSION%", ""),
            values.getOrDefault("%ARCH%", ""),
            name.equals(base) ? null : base,
            null,
            values.get("%GROUPS%"),
            values.get("%LICENSE%"),
            "",
            null,
            null,
            null));
  }
}
