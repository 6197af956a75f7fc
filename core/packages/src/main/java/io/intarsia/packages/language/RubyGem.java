package io.intarsia.packages.language;

import io.intarsia.bytes.ByteSource;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.PackageSink;
import io.intarsia.packages.files.TextFile;
import java.io.IOException;
import java.util.Iterator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A {@code .gemspec} as RubyGems writes it when it installs a gem: a program of assignments. */
public final class RubyGem {
  private static final Pattern ASSIGNMENT =
      Pattern.compile("\\s*s\\.(name|version|licenses?)\\s*=\\s*(.*)");

  private static final Pattern TEXT = Pattern.compile("[\"']([^\"']*)[\"']");

  private RubyGem() {}

  public static void read(ByteSource source, PackageSink packages) throws IOException {
    String name = null;
    String version = null;
    String licence = null;
    Iterator<String> lines = TextFile.lines(source).iterator();
    while (lines.hasNext()) {
      Matcher line = ASSIGNMENT.matcher(TextFile.value(lines.next()));
      if (line.matches()) {
        String value = texts(line.group(2));
        switch (line.group(1)) {
          case "name" -> name = name == null ? value : name;
          case "version" -> version = version == null ? value : version;
          default -> licence = licence == null ? value : licence;
        }
      }
    }
    if (name != null && version != null) {
      packages.add(InstalledPackage.of("ruby", name, version).withLicence(licence));
    }
  }

  /** All texts of an expression, with "or" between them; null if there are none. */
  private static @Nullable String texts(String expression) {
    StringBuilder all = new StringBuilder();
    Matcher text = TEXT.matcher(expression);
    while (text.find()) {
      all.append(all.isEmpty() ? "" : " or ").append(text.group(1));
    }
    return all.isEmpty() ? null : all.toString();
  }
}
