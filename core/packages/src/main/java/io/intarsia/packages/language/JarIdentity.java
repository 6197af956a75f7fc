package io.intarsia.packages.language;

import io.intarsia.packages.ArchiveDetails;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.JavaNamespaces;
import io.intarsia.packages.VersionOrder;
import io.intarsia.packages.files.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Combines what {@link JavaArchive} found in an archive with the archive's file name. This is a
 * separate step because the former is cached by content. The rules are in
 * docs/reference/java-libraries.md.
 */
public final class JarIdentity {
  private static final int MAX_PREFIXES = 3;

  private final InstalledPackage unnamed;
  private final ArchiveDetails content;
  private final JarName file;

  private JarIdentity(InstalledPackage unnamed, ArchiveDetails content, String fileName) {
    this.unnamed = unnamed;
    this.content = content;
    this.file = JarName.parse(TextFile.value(fileName), unnamed.version());
  }

  /** Replaces the unnamed package that ends the list of an archive. Other lists are unchanged. */
  public static List<InstalledPackage> name(List<InstalledPackage> found, String fileName) {
    ArchiveDetails content = found.isEmpty() ? null : found.getLast().archive();
    if (content == null || !found.getLast().name().isEmpty()) {
      return found;
    }
    List<InstalledPackage> all = new ArrayList<>(found);
    JarIdentity identity = new JarIdentity(all.removeLast(), content, fileName);
    boolean hasOwnCode =
        JavaArchive.isAlwaysJava(fileName)
            ? !fileName.endsWith("-sources.jar") && !fileName.endsWith("-javadoc.jar")
            : !content.namespaces().isEmpty();
    if (hasOwnCode) {
      identity.addTo(all);
    }
    return all;
  }

  private void addTo(List<InstalledPackage> all) {
    List<InstalledPackage> poms =
        all.stream().filter(each -> isHere(each) && each.name().contains(":")).toList();
    if (poms.stream().anyMatch(this::isOwnPom)) {
      return;
    }
    List<InstalledPackage> own = identify();
    for (InstalledPackage library : own) {
      all.removeIf(merged ->
          isHere(merged)
              && !merged.name().contains(":")
              && JavaNamespaces.isNamedAfter(library.name(), merged.name()));
    }
    all.addAll(own);
  }

  private boolean isHere(InstalledPackage each) {
    ArchiveDetails details = each.archive();
    return details == null || details.entry().equals(content.entry());
  }

  /** Whether a {@code pom.properties} describes the archive, and not a library merged into it. */
  private boolean isOwnPom(InstalledPackage pom) {
    String artifact = pom.name().substring(pom.name().indexOf(':') + 1);
    if (file.artifact().equals(artifact)
        || content.artifacts().contains(artifact)
        || (file.artifact().endsWith(artifact) && file.version().equals(pom.version()))) {
      return true;
    }
    if (!file.version().isEmpty() && isFileNameSupported()) {
      return false;
    }
    List<String> namespaces = content.namespaces();
    if (!unnamed.version().isEmpty()) {
      return pom.version().equals(unnamed.version()) || namespaces.isEmpty();
    }
    // An archive with a single Java package holds a single library.
    return namespaces.size() <= 1
        || JavaNamespaces.shareWord(pom.name(), JavaNamespaces.project(namespaces.getFirst()));
  }

  private List<InstalledPackage> identify() {
    String stated = unnamed.version();
    boolean hasTitle = content.isConfirmed() && !stated.isEmpty();
    if (!file.version().isEmpty() && isFileNameSupported()) {
      InstalledPackage named = library(file.artifact(), file.version(), true);
      // If the manifest contradicts the file name, either may be right.
      return hasTitle && !versionsAgree() ? List.of(named, titled()) : List.of(named);
    }
    if (hasTitle) {
      return List.of(titled());
    }
    if (stated.isEmpty() || versionsAgree()) {
      boolean hasNoCode = content.namespaces().isEmpty();
      return List.of(library(file.artifact(), file.version(), hasNoCode));
    }
    // Distributions drop the project's name: catalina.jar is tomcat-catalina.
    String suffix = "-" + file.artifact();
    return List.of(
        content.artifacts().stream()
            .filter(
                name -> name.contains("-") && !name.contains(".") && !name.startsWith("apache-"))
            .filter(name -> ("-" + name).endsWith(suffix))
            .findFirst()
            .map(name -> library(name, stated, true))
            .orElseGet(() -> library(file.artifact(), stated, false)));
  }

  private InstalledPackage titled() {
    String title = content.artifacts().getFirst();
    // A title may lack the suffix that Scala and Kotlin add to an artifact ID.
    boolean hasSuffix =
        file.artifact().startsWith(title + "_") || file.artifact().equals(title + "-jvm");
    return library(hasSuffix ? file.artifact() : title, unnamed.version(), true);
  }

  /** Whether the content resembles the file name, so that the file has not been renamed. */
  private boolean isFileNameSupported() {
    boolean isSpecification =
        file.artifact().matches("jsr\\d+|.*-api")
            && content.namespaces().stream().anyMatch(name -> name.startsWith("javax."));
    return isSpecification
        || content.artifacts().contains(file.artifact().toLowerCase(Locale.ROOT))
        || Stream.concat(content.namespaces().stream(), content.artifacts().stream())
            .anyMatch(name -> JavaNamespaces.shareWord(name, file.artifact()));
  }

  private boolean versionsAgree() {
    return !file.version().isEmpty()
        && (VersionOrder.JAVA.compare(unnamed.version(), file.version()) == 0
            || numbers(unnamed.version()).equals(numbers(file.version())));
  }

  private static String numbers(String version) {
    return version.replaceFirst("\\.?[^\\d.].*", "");
  }

  private InstalledPackage library(String name, String version, boolean isConfirmed) {
    List<String> artifacts = new ArrayList<>(List.of(name));
    if (file.version().isEmpty() || version.equals(file.version())) {
      artifacts.add(file.artifact());
    }
    if (version.equals(unnamed.version()) || versionsAgree()) {
      content.artifacts().stream()
          .filter(each ->
              !isConfirmed || each.contains("-") || (content.isConfirmed() && !name.contains(each)))
          .forEach(artifacts::add);
    }
    if (!isConfirmed && !content.artifacts().isEmpty()) {
      JavaNamespaces.words(content.artifacts().getFirst()).stream()
          .findFirst()
          .ifPresent(product -> artifacts.addAll(guesses(product, name)));
    }
    artifacts.addAll(withoutPrefixes(name));
    return InstalledPackage.of("java", name, version)
        .withLicence(unnamed.licence())
        .withArchive(
            new ArchiveDetails(
                content.entry(),
                artifacts.stream().distinct().toList(),
                content.namespaces(),
                isConfirmed));
  }

  /** Drops leading words that the classes do not support, such as Bazel's "processed_". */
  private List<String> withoutPrefixes(String name) {
    List<String> names = new ArrayList<>();
    String[] parts = name.split("[-_]", 2);
    while (parts.length == 2
        && names.size() < MAX_PREFIXES
        && !resemblesClasses(parts[0])
        && resemblesClasses(parts[1])) {
      names.add(parts[1]);
      parts = parts[1].split("[-_]", 2);
    }
    return names;
  }

  private boolean resemblesClasses(String name) {
    return content.namespaces().stream().anyMatch(each -> JavaNamespaces.shareWord(each, name));
  }

  /** Artifacts named after the title's first word: "Apache Tomcat", "H2 Database Engine". */
  private List<String> guesses(String product, String name) {
    boolean hasOwnDomain =
        content.namespaces().stream().anyMatch(each -> each.startsWith("org." + product + "."));
    return hasOwnDomain && !name.startsWith(product + "-")
        ? List.of(product + "-" + name, product)
        : List.of(product + "-" + name);
  }
}
