package io.intarsia.maintain.cache;

import io.intarsia.maintain.agent.RawText;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * apt's package lists, from which each image gets only what its packages could ever depend on. Each
 * run of apt takes time in proportion to the packages that it knows, and a distribution has a
 * hundred times as many as an image. Immutable.
 */
final class AptLists {
  private static final String ESSENTIAL = "Essential: yes";
  private static final Pattern PROVIDED = field("Package|Provides");
  private static final Pattern NEEDED = field("Package|(?:Pre-)?Depends");
  private static final Pattern SEPARATOR = Pattern.compile("[,|]");
  private static final Pattern AFTER_NAME = Pattern.compile("(?s)[\\s:(].*");

  /** The record of one version, with the blank line that ends it. */
  private record Stanza(String list, int offset, ByteBuffer bytes) {
    byte[] read() {
      byte[] copy = new byte[bytes.limit()];
      bytes.get(0, copy);
      return copy;
    }
  }

  /** By their names, and those that they provide. */
  private final Map<String, List<Stanza>> stanzas = new HashMap<>();

  private AptLists() {}

  private static Pattern field(String names) {
    return Pattern.compile("(?imd)^(?:" + names + "):(.*(?:\n[ \t].*)*+)");
  }

  /**
   * Null if a list is compressed, huge, or has the line endings of Windows.
   *
   * @param files apt's files, by any names that end like their own
   */
  static @Nullable AptLists read(Map<String, Path> files) throws IOException {
    AptLists lists = new AptLists();
    for (Map.Entry<String, Path> file : files.entrySet()) {
      String name = file.getKey();
      if (name.matches(".*_Packages\\.(?!diff_Index).*")
          || (name.endsWith("_Packages") && !lists.add(name, file.getValue()))) {
        return null;
      }
    }
    return lists;
  }

  private boolean add(String list, Path file) throws IOException {
    ByteBuffer bytes;
    try (FileChannel channel = FileChannel.open(file)) {
      if (channel.size() > Integer.MAX_VALUE) {
        return false;
      }
      bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
    }
    for (int start = 0, end = 1; end <= bytes.limit(); end++) {
      if (end == bytes.limit()
          || (end > 1 && bytes.get(end - 1) == '\n' && bytes.get(end - 2) == '\n')) {
        if (!add(new Stanza(list, start, bytes.slice(start, end - start)))) {
          return false;
        }
        start = end;
      }
    }
    return true;
  }

  private boolean add(Stanza stanza) {
    String text = RawText.of(stanza.read());
    if (text.isBlank() || text.contains("\r\n\r\n")) {
      return text.isBlank();
    }
    Stream<String> names =
        !text.startsWith("Package: ") || text.contains("\nProvides:") || !text.contains("\n")
            ? names(PROVIDED, text)
            : Stream.of(text.substring("Package: ".length(), text.indexOf('\n')).strip());
    Stream.concat(names, Stream.of(ESSENTIAL).filter(text::contains))
        .forEach(name -> stanzas.computeIfAbsent(name, _ -> new ArrayList<>(1)).add(stanza));
    return true;
  }

  private static Stream<String> names(Pattern fields, String text) {
    return fields
        .matcher(text)
        .results()
        .flatMap(field -> SEPARATOR.splitAsStream(field.group(1)))
        .map(relation -> AFTER_NAME.matcher(relation.strip()).replaceFirst(""));
  }

  /**
   * Writes the records of the essential packages, of those in a text, and of all their possible
   * dependencies. A kernel counts as depending on its headers, which a rebase may add.
   *
   * @param packages records, as in dpkg's status file
   * @param targets where to write each list, by its name
   */
  void write(String packages, Map<String, Path> targets) throws IOException {
    Deque<String> waiting = new ArrayDeque<>(List.of(ESSENTIAL));
    names(NEEDED, packages).forEach(waiting::add);
    Set<String> seen = new HashSet<>();
    List<Stanza> needed = new ArrayList<>();
    while (!waiting.isEmpty()) {
      String name = waiting.remove();
      if (seen.add(name)) {
        waiting.add(name.replace("-unsigned", "").replace("linux-image-", "linux-headers-"));
        for (Stanza stanza : stanzas.getOrDefault(name, List.of())) {
          needed.add(stanza);
          names(NEEDED, RawText.of(stanza.read())).forEach(waiting::add);
        }
      }
    }
    needed.sort(Comparator.comparingInt(Stanza::offset));
    for (Map.Entry<String, Path> target : targets.entrySet()) {
      try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(target.getValue()))) {
        int written = -1;
        for (Stanza stanza : needed) {
          if (stanza.list.equals(target.getKey()) && stanza.offset > written) {
            out.write(stanza.read());
            written = stanza.offset;
          }
        }
      }
    }
  }
}
