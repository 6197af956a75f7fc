package io.intarsia.packages.language;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.packages.ArchiveDetails;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.JavaNamespaces;
import io.intarsia.packages.PackageSink;
import io.intarsia.packages.files.InvalidFileException;
import io.intarsia.packages.files.TextFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the evidence of which libraries are in a Java archive, and in the archives inside it. */
public final class JavaArchive {
  private static final Set<String> ENDINGS = Set.of("jar", "war", "ear", "hpi", "jpi");

  /** Endings that files without Java have too. */
  private static final Set<String> SHARED_ENDINGS =
      Set.of("zip", "rar", "sar", "par", "nar", "kar");

  private static final int ENDING = 3;
  private static final int MAX_DEPTH = 5;
  private static final int MAX_TEXT_BYTES = 1 << 20;
  private static final int MAX_MANIFEST_BYTES = 8 << 20;

  /** For a compressed archive together with the compressed ones around it. */
  private static final int MAX_ARCHIVE_BYTES = 96 << 20;

  private static final long MAX_UNPACKED_BYTES = 1L << 30;
  private static final String MANIFEST = "META-INF/MANIFEST.MF";

  /** In a {@code pom.xml}, whose other names are in other elements. */
  private static final Pattern LICENCE =
      Pattern.compile("<license>\\s*(?:<url>[^<]*</url>\\s*)?<name>([^<]*)</name>");

  private final PackageSink packages;
  private long bytesLeft = MAX_UNPACKED_BYTES;
  private @Nullable String firstProblem;

  /** An archive's {@link ArchiveDetails#entry}, its depth, and the memory left for those in it. */
  private record Level(String entry, int depth, int freeBytes) {
    Level enter(ZipDirectory.Entry inner) {
      return new Level(
          (entry.isEmpty() ? "" : entry + "!/") + TextFile.value(inner.name()),
          depth + 1,
          (int) Math.max(0, freeBytes - inner.heapBytes()));
    }

    /** A package at this level, without further evidence. */
    InstalledPackage place(InstalledPackage each) {
      return entry.isEmpty() ? each : each.withArchive(ArchiveDetails.at(entry));
    }
  }

  private JavaArchive(PackageSink packages) {
    this.packages = packages;
  }

  /** Whether a file may be one, by its name. */
  public static boolean isNamed(String name) {
    return isAlwaysJava(name) || SHARED_ENDINGS.contains(ending(name));
  }

  static boolean isAlwaysJava(String name) {
    return ENDINGS.contains(ending(name));
  }

  /** Whether the problems of reading a file only show that another format shares its ending. */
  public static boolean isOtherFormat(String name, List<String> problems) {
    return SHARED_ENDINGS.contains(ending(name)) && problems.contains(ZipDirectory.NOT_ZIP);
  }

  private static String ending(String name) {
    int dot = name.length() - ENDING - 1;
    return dot > 0 && name.charAt(dot) == '.'
        ? name.substring(dot + 1).toLowerCase(Locale.ROOT)
        : "";
  }

  /**
   * Reports the libraries, and last a package without a name, for {@link JarIdentity}. If a nested
   * archive is unreadable, all others are reported before the exception is thrown.
   */
  public static void read(ByteSource source, PackageSink packages) throws IOException {
    JavaArchive reader = new JavaArchive(packages);
    for (InstalledPackage each : reader.read(source, new Level("", 1, MAX_ARCHIVE_BYTES))) {
      packages.add(each);
    }
    if (reader.firstProblem != null) {
      throw new InvalidFileException(reader.firstProblem);
    }
  }

  /** Reads the {@code pom.properties} of an unpacked archive. */
  public static void readUnpacked(ByteSource properties, PackageSink packages) throws IOException {
    InstalledPackage artifact = artifact(properties);
    if (artifact != null) {
      packages.add(artifact);
    }
  }

  /** Reports the libraries of nested archives, and returns those of this one. */
  private List<InstalledPackage> read(ByteSource source, Level level) throws IOException {
    ZipDirectory archive = new ZipDirectory(source);
    List<InstalledPackage> found = new ArrayList<>();
    Set<String> licences = new TreeSet<>();
    JarManifest manifest = new JarManifest("");
    ClassNames classes = new ClassNames();
    boolean hasArchives = false;
    for (ZipDirectory.Entry entry : archive.entries()) {
      String name = entry.name();
      if (name.endsWith(".class")) {
        classes.add(name);
      } else if (name.startsWith("META-INF/maven/") && name.endsWith("/pom.properties")) {
        InstalledPackage artifact = artifact(open(archive, entry, MAX_TEXT_BYTES));
        if (artifact != null) {
          found.add(level.place(artifact));
        }
      } else if (name.startsWith("META-INF/maven/") && name.endsWith("/pom.xml")) {
        Matcher licence = LICENCE.matcher(TextFile.read(open(archive, entry, MAX_TEXT_BYTES)));
        while (licence.find()) {
          licences.add(TextFile.value(licence.group(1)));
        }
      } else if (name.equals(MANIFEST)) {
        manifest = new JarManifest(TextFile.read(open(archive, entry, MAX_MANIFEST_BYTES)));
      } else if (isNamed(name) && entry.bytes() > 0 && !name.startsWith("__MACOSX/")) {
        hasArchives |= readNested(archive, entry, level);
      }
    }
    if (found.size() == 1) {
      String licence =
          licences.isEmpty() ? manifest.licence() : TextFile.value(String.join(" or ", licences));
      found.set(0, found.getFirst().withLicence(licence));
    }
    if (manifest.isExecutable() || found.size() > 1) {
      undeclared(classes, manifest, found).forEach(each -> found.add(level.place(each)));
    }
    if (!hasArchives || !classes.isEmpty() || !manifest.version().isEmpty()) {
      found.add(unnamed(manifest, classes, level));
    }
    return found;
  }

  /** Returns whether it found anything. */
  private boolean readNested(ZipDirectory archive, ZipDirectory.Entry entry, Level outer)
      throws IOException {
    Level level = outer.enter(entry);
    String name = TextFile.value(entry.name().substring(entry.name().lastIndexOf('/') + 1));
    List<InstalledPackage> found = List.of();
    try {
      if (level.depth > MAX_DEPTH) {
        throw new InvalidFileException("archives are nested too deeply");
      }
      ByteSource source = open(archive, entry, outer.freeBytes);
      found = JarIdentity.name(read(source, level), name);
    } catch (InvalidFileException | OutOfRangeException e) {
      if (!isOtherFormat(name, List.of(String.valueOf(e.getMessage())))) {
        firstProblem = firstProblem == null ? level.entry + ": " + e.getMessage() : firstProblem;
        found = List.of(level.place(InstalledPackage.of("java", name, "")));
      }
    }
    for (InstalledPackage each : found) {
      packages.add(each);
    }
    return !found.isEmpty();
  }

  /** The projects that were merged into an uber JAR, and left no {@code pom.properties}. */
  private static List<InstalledPackage> undeclared(
      ClassNames classes, JarManifest manifest, List<InstalledPackage> poms) {
    return classes.mergedProjects().stream()
        .filter(name -> !manifest.declares(name))
        .filter(
            name -> poms.stream().noneMatch(pom -> JavaNamespaces.isNamedAfter(pom.name(), name)))
        .map(name -> InstalledPackage.of("java", name + ".*", ""))
        .toList();
  }

  private static InstalledPackage unnamed(JarManifest manifest, ClassNames classes, Level level) {
    List<String> namespaces =
        Stream.concat(classes.packages().stream(), manifest.namespaces().stream())
            .distinct()
            .toList();
    return InstalledPackage.of("java", "", manifest.version())
        .withLicence(manifest.licence())
        .withArchive(
            new ArchiveDetails(
                level.entry, manifest.artifacts(), namespaces, manifest.statesArtifact()));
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
        : InstalledPackage.of("java", values.getOrDefault("groupId", "") + ":" + artifact, version);
  }
}
