package io.intarsia.command.inventory;

import io.intarsia.library.checkout.NewFile;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Records which inventory files are complete, so that the next run need not read them. Each line
 * has a name, URL-encoded values and a digest. A file without a valid line is written again.
 */
final class InventoryJournal {
  private final Path file;
  private final Map<String, String> lines = new HashMap<>();

  /**
   * Opens the journal of a directory that this process has locked.
   *
   * @param kept the files that are still needed; other entries are dropped
   */
  InventoryJournal(Path inventory, Set<String> kept) throws IOException {
    file = inventory.resolve(".inventory");
    for (String line : read()) {
      int digest = line.lastIndexOf(' ');
      if (digest > 0 && line.equals(withDigest(line.substring(0, digest)))) {
        lines.put(line.substring(0, line.indexOf(' ')), line);
      }
    }
    lines.keySet().retainAll(kept);
    NewFile.writePrivate(
        file, lines.values().stream().map(line -> line + "\n").collect(Collectors.joining()));
  }

  private List<String> read() throws IOException {
    try {
      return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  private static String withDigest(String line) {
    return line + " " + Part.digest(line);
  }

  /** Returns the values last recorded for a file, or null. */
  @Nullable List<String> get(String name) {
    String line = lines.get(name);
    if (line == null) {
      return null;
    }
    String[] words = line.split(" ", -1);
    return Arrays.stream(words, 1, words.length - 1)
        .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8))
        .toList();
  }

  /** Records the values of a completed file. */
  void put(String name, List<String> values) throws IOException {
    StringBuilder text = new StringBuilder(name);
    values.forEach(
        value -> text.append(' ').append(URLEncoder.encode(value, StandardCharsets.UTF_8)));
    String line = withDigest(text.toString());
    Files.writeString(file, line + "\n", StandardOpenOption.APPEND);
    lines.put(name, line);
  }
}
