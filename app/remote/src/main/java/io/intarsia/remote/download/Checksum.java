package io.intarsia.remote.download;

import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A SHA-256 or SHA-512 in lower-case hexadecimal. */
public record Checksum(String hex) {
  private static final String HASH = "(?<hash>\\p{XDigit}{128}|\\p{XDigit}{64})";
  private static final Pattern GNU = Pattern.compile(HASH + "(?:[ \\t]++\\*?|$)(?<name>.*)");
  private static final Pattern BSD =
      Pattern.compile("SHA(?:2-)?(?:256|512) ?\\((?<name>.+)\\) ?= ?" + HASH);

  private record Entry(String hash, String name) {}

  public String algorithm() {
    return hex.length() == 128 ? "SHA-512" : "SHA-256";
  }

  /** The option of {@code checkin} that takes a checksum of this kind. */
  public String option() {
    return hex.length() == 128 ? "--sha512" : "--sha256";
  }

  /** The SHA-256 of a text. */
  public static String ofText(String text) {
    return HexFormat.of()
        .formatHex(MessageDigests.sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
  }

  static Checksum of(Path file, String algorithm, Progress progress) throws IOException {
    MessageDigest digest = MessageDigests.of(algorithm);
    progress.begin("computing " + algorithm, Files.size(file));
    try (InputStream in = Files.newInputStream(file)) {
      byte[] buffer = new byte[256 << 10];
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        digest.update(buffer, 0, count);
        progress.advance(count);
      }
    } finally {
      progress.end();
    }
    return new Checksum(HexFormat.of().formatHex(digest.digest()));
  }

  /**
   * Finds a file's strongest checksum in a list. The entry that matches most of the URL's path
   * wins, and a list whose only checksum has no file name applies to any path.
   */
  static @Nullable Checksum find(String list, String path) throws LibraryException {
    List<Entry> entries = entries(list);
    if (entries.size() == 1 && entries.getFirst().name.matches("-?|stdin")) {
      return new Checksum(entries.getFirst().hash);
    }
    String name = path.substring(path.lastIndexOf('/') + 1);
    TreeMap<Integer, List<String>> byMatch = new TreeMap<>(Map.of(0, new ArrayList<>()));
    for (Entry entry : entries) {
      String listed = "/" + entry.name.replaceFirst("^\\.?/", "");
      if (!entry.name.isEmpty() && listed.endsWith("/" + name)) {
        int match = ("/" + path).endsWith(listed) ? listed.length() : 0;
        byMatch.computeIfAbsent(match, _ -> new ArrayList<>()).add(entry.hash);
      }
    }
    List<String> found = byMatch.lastEntry().getValue();
    if (found.stream().distinct().count() > found.stream().map(String::length).distinct().count()) {
      throw new LibraryException(
          "the checksum list has conflicting entries for " + name + "; use --sha256 or --sha512");
    }
    return found.stream()
        .max(Comparator.comparingInt(String::length))
        .map(Checksum::new)
        .orElse(null);
  }

  /** The checksum in a list that names a single file, or null. */
  static @Nullable Checksum sole(String list) throws LibraryException {
    List<String> names = entries(list).stream().map(Entry::name).distinct().toList();
    return names.size() == 1 ? find(list, names.getFirst()) : null;
  }

  private static List<Entry> entries(String list) {
    return list.lines()
        .map(String::strip)
        .map(line -> (line.startsWith("SHA") ? BSD : GNU).matcher(line))
        .filter(Matcher::matches)
        .map(line -> new Entry(line.group("hash").toLowerCase(Locale.ROOT), line.group("name")))
        .toList();
  }
}
