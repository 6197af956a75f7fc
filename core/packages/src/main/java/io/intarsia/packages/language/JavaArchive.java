package io.intarsia.packages.language;

import io.intarsia.bytes.ByteSource;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.PackageSink;
import io.intarsia.packages.files.InvalidFileException;
import io.intarsia.packages.files.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A {@code .jar}, {@code .war} or {@code .ear}: the artifacts that Maven's {@code pom.properties}
 * in it name, else what its manifest says. Archives in it count too.
 */
public final class JavaArchive {
  private static final Set<String> ENDINGS = Set.of(".jar", ".war", ".ear");
  private static final int ENDING = 4;
  private static final int MAX_DEPTH = 3;
  private static final int MAX_TEXT_BYTES = 1 << 20;
  private static final int MAX_ARCHIVE_BYTES = 32 << 20;
  private static final long MAX_UNPACKED_BYTES = 1L << 30;
  private static final String MANIFEST = "META-INF/MANIFEST.MF";
  private static final String[] NAMES = {"Bundle-SymbolicName", "Implementation-Title"};
  private static final String[] VERSIONS = {
    "Implementation-Version", "Bundle-Version", "Specification-Version"
  };

  /** In a {@code pom.xml}, whose other names are in other elements. */
  private static final Pattern LICENCE =
      Pattern.compile("<license>\\s*(?:<url>[^<]*</url>\\s*)?<name>([^<]*)</name>");

  private final PackageSink packages;
  private long bytesLeft = MAX_UNPACKED_BYTES;

  private JavaArchive(PackageSink packages) {
    this.packages = packages;
  }

  /** Whether a file is one, by its name. */
  public static boolean isNamed(String name) {
    return name.length() > ENDING && ENDINGS.contains(name.substring(name.length() - ENDING));
  }

  public static void read(ByteSource source, PackageSink packages) throws IOException {
    new JavaArchive(packages).read(source, 1);
  }

  private void read(ByteSource source, int depth) throws IOException {
    ZipDirectory archive = new ZipDirectory(source);
    List<InstalledPackage> found = new ArrayList<>();
    Set<String> licences = new TreeSet<>();
    Attributes manifest = new Attributes();
    for (ZipDirectory.Entry entry : archive.entries()) {
      String name = entry.name();
      if (name.startsWith("META-INF/maven/") && name.endsWith("/pom.properties")) {
        InstalledPackage artifact = artifact(open(archive, entry, MAX_TEXT_BYTES));
        if (artifact != null) {
          found.add(artifact);
        }
      } else if (name.startsWith("META-INF/maven/") && name.endsWith("/pom.xml")) {
        Matcher licence = LICENCE.matcher(TextFile.read(open(archive, entry, MAX_TEXT_BYTES)));
        while (licence.find()) {
          licences.add(TextFile.value(licence.group(1)));
        }
      } else if (name.equals(MANIFEST)) {
        manifest = manifest(open(archive, entry, MAX_TEXT_BYTES));
      } else if (isNamed(name) && depth < MAX_DEPTH) {
        read(open(archive, entry, MAX_ARCHIVE_BYTES), depth + 1);
      }
    }
    String licence =
        licences.isEmpty()
            ? first(manifest, "Bundle-License")
            : TextFile.value(String.join(" or ", licences));
    if (found.isEmpty()) {
      String name = first(manifest, NAMES);
      String version = first(manifest, VERSIONS);
      if (name != null && version != null) {
        found.add(new InstalledPackage("java", TextFile.value(name.split(";", 2)[0]), version));
      }
    }
    for (InstalledPackage each : found) {
      packages.add(found.size() == 1 ? each.withLicence(licence) : each);
    }
  }

  private ByteSource open(ZipDirectory archive, ZipDirectory.Entry entry, int maxBytes)
      throws IOException {
    bytesLeft -= entry.bytes();
    if (bytesLeft < 0) {
      throw new InvalidFileException("the nested archives exceed the limit of 1 GiB");
    }
    return archive.open(entry, maxBytes);
  }

  private static @Nullable InstalledPackage artifact(ByteSource properties) throws IOException {
    Map<String, String> values = new HashMap<>();
    TextFile.lines(properties)
        .map(line -> line.split("[=:]", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> values.put(pair[0].strip(), TextFile.value(pair[1])));
    String artifact = values.get("artifactId");
    String version = values.get("version");
    return artifact == null || version == null
        ? null
        : new InstalledPackage(
            "java", values.getOrDefault("groupId", "") + ":" + artifact, version);
  }

  /** The manifest's main attributes; none where it is broken. */
  private static Attributes manifest(ByteSource source) throws IOException {
    byte[] bytes = TextFile.bytes(source, MAX_TEXT_BYTES);
    try {
      return new Manifest(new ByteArrayInputStream(bytes)).getMainAttributes();
    } catch (IOException | IllegalArgumentException e) {
      return new Attributes();
    }
  }

  private static @Nullable String first(Attributes attributes, String... names) {
    for (String name : names) {
      String value = attributes.getValue(name);
      if (value != null && !value.isBlank()) {
        return TextFile.value(value);
      }
    }
    return null;
  }
}
