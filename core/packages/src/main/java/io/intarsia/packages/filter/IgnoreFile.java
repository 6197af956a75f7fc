package io.intarsia.packages.filter;

import java.io.IOException;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The IDs in files of the form of {@code .trivyignore}: {@code ID [exp:YYYY-MM-DD] [# comment]}. An
 * absolute path in place of an ID accepts a file that cannot be checked, and a name such as {@code
 * centos:9} a system that gets no advisories.
 */
public final class IgnoreFile {
  private static final Pattern ENTRY =
      Pattern.compile("(\\w[\\w.:+-]*(?<!:)|/.*?)(?:\\s+exp:\\S*)?");

  /** Like Trivy, this also finds a date that follows the start of a comment. */
  private static final Pattern EXPIRY = Pattern.compile("\\sexp:([^\\s#]*)");

  private final Set<String> ids = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
  private final List<Pattern> paths = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  public IgnoreFile(List<FilterDocument> files, LocalDate today) throws IOException {
    for (FilterDocument file : files) {
      int number = 0;
      for (String line : file.text().lines().toList()) {
        number++;
        add(line.replaceAll("[\\h\\uFEFF]", " "), file.name() + ", line " + number + ": ", today);
      }
    }
  }

  private void add(String line, String place, LocalDate today) throws IOException {
    String text = line.split("#", 2)[0].strip();
    if (text.isEmpty()) {
      return;
    }
    Matcher entry = ENTRY.matcher(text);
    if (!entry.matches() || entry.group(1).contains(":exp:")) {
      throw new IOException(
          place + "expected one ID per line, as in 'CVE-2023-45853 exp:2030-01-31 # comment'");
    }
    LocalDate expiry = expiry(line, place);
    String name = entry.group(1);
    if (!today.isBefore(expiry)) {
      warnings.add(place + "the entry for " + name + " expired on " + expiry);
    } else if (name.startsWith("/")) {
      paths.add(wildcards(name));
    } else {
      ids.add(name);
    }
  }

  private static Pattern wildcards(String path) {
    return Pattern.compile(
        Stream.of(path.split("\\*+", -1)).map(Pattern::quote).collect(Collectors.joining("[^/]*")));
  }

  private static LocalDate expiry(String line, String place) throws IOException {
    Matcher date = EXPIRY.matcher(line);
    try {
      return date.find() ? LocalDate.parse(date.group(1)) : LocalDate.MAX;
    } catch (DateTimeParseException e) {
      throw new IOException(place + "invalid expiry date: expected exp:YYYY-MM-DD", e);
    }
  }

  /** Whether an entry names this file, or this archive inside another. */
  public boolean hasPath(String path) {
    return paths.stream().anyMatch(each -> each.matcher(path).matches());
  }

  /** Whether an entry names this {@code ID:RELEASE}, a series that includes it, or its ID. */
  public boolean hasSystem(String name) {
    return IntStream.rangeClosed(1, name.length())
        .filter(end -> end == name.length() || name.charAt(end) == ':' || name.charAt(end) == '.')
        .anyMatch(end -> ids.contains(name.substring(0, end)));
  }

  boolean isEmpty() {
    return ids.isEmpty();
  }

  boolean hasAny(List<String> names) {
    return names.stream().anyMatch(ids::contains);
  }

  List<String> warnings() {
    return warnings;
  }
}
