package io.intarsia.remote.download;

import io.intarsia.bytes.MessageDigests;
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
  private static final Pattern GNU = Pattern.compile(HASH + "[ \\t]++\\*?(?<name>.+)");
  private static final Pattern BSD =
      Pattern.compile("SHA(?:2-)?(?:256|512) ?\\((?<name>.+)\\) ?= ?" + HASH);

  public String algorithm() {
    return hex.length() == 128 ? "SHA-512" : "SHA-256";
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
   * wins, and a list that consists of a bare checksum applies to any path.
   */
  static @Nullable Checksum find(String list, String path) throws LibraryException {
    if (list.strip().matches(HASH)) {
      return new Checksum(list.strip().toLowerCase(Locale.ROOT));
    }
    String name = path.substring(path.lastIndexOf('/') + 1);
    TreeMap<Integer, List<String>> byMatch = new TreeMap<>(Map.of(0, new ArrayList<>()));
    for (String line : list.lines().map(String::strip).toList()) {
      Matcher entry = (line.startsWith("SHA") ? BSD : GNU).matcher(line);
      String listed = entry.matches() ? "/" + entry.group("name").replaceFirst("^\\.?/", "") : "";
      if (listed.endsWith("/" + name)) {
        int match = ("/" + path).endsWith(listed) ? listed.length() : 0;
        String hash = entry.group("hash").toLowerCase(Locale.ROOT);
        byMatch.computeIfAbsent(match, _ -> new ArrayList<>()).add(hash);
      }
    }
    List<String> found = byMatch.lastEntry().getValue();
    if (found.stream().distinct().count() > found.stream().map(String::length).distinct().count()) {
      throw new LibraryException(
          "the checksum list has conflicting entries for " + name + "; use --sha256 instead");
    }
    return found.stream()
        .max(Comparator.comparingInt(String::length))
        .map(Checksum::new)
        .orElse(null);
  }
}
