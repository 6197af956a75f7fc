package io.intarsia.mirror;

import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Interprets rclone's commands on files in memory. Like rclone, it takes a request for each file or
 * directory, works in any order unless it is given one, and skips files that do not exist.
 *
 * @param files by their full paths
 * @param isBucket whether a move is a copy and a deletion, instead of a rename
 * @param mayDelete whether the credentials allow deletions, and thus moves
 * @param request called before each request, with its verb and path
 */
record SimulatedRclone(
    NavigableMap<String, byte[]> files,
    boolean isBucket,
    boolean mayDelete,
    Random random,
    Consumer<String> request)
    implements Remote.Runner {
  static final String ROOT = "far:mirror/";

  Remote remote() {
    return new Remote(new Rclone(Map.of(), Rclone.STALL), ROOT, RateLimit.NONE, this);
  }

  @Override
  public Rclone.Outcome run(Rclone rclone, List<String> words, Progress progress)
      throws IOException {
    if (!mayDelete && words.getFirst().matches("delete|purge|move|moveto")) {
      return new Rclone.Outcome(1, List.of(), "AccessDenied", Map.of());
    }
    String from = words.get(words.indexOf("--") + 1);
    String to = words.getLast();
    List<String> output = new ArrayList<>();
    switch (words.getFirst()) {
      case "backend" ->
          output.add(
              isBucket
                  ? "{\"Features\":{\"BucketBased\":true}}"
                  : "{\"Features\":{\"Move\":true,\"IsLocal\":true}}");
      case "config" -> output.add("{}");
      case "rmdirs" -> {}
      case "moveto" -> move(from, to, words);
      case "purge" -> List.copyOf(below(Remote.join(from, "")).keySet()).forEach(this::delete);
      default -> {
        String depth = option(words, "--max-depth=");
        if (depth.isEmpty()) {
          for (String name : names(words)) {
            runOn(name, Remote.join(from, name), Remote.join(to, name), words, output);
          }
        } else {
          list(Remote.join(from, ""), "", Integer.parseInt(depth), words, output);
        }
      }
    }
    return new Rclone.Outcome(0, output, null, Map.of());
  }

  private List<String> names(List<String> words) throws IOException {
    List<String> names = Files.readAllLines(Path.of(option(words, "--files-from-raw=")));
    Collections.sort(names);
    if (words.contains("--order-by=name,descending")) {
      Collections.reverse(names);
    } else if (!words.contains("--order-by=name")) {
      Collections.shuffle(names, random);
    }
    return names;
  }

  private void runOn(String name, String from, String to, List<String> words, List<String> output)
      throws IOException {
    String verb = words.getFirst();
    if (verb.equals("move")) {
      move(from, to, words);
    } else if (verb.equals("delete")) {
      delete(from);
    } else if (!from.startsWith(ROOT)) {
      byte[] bytes = Files.readAllBytes(Path.of(from));
      send("write", to);
      files.put(to, bytes);
    } else if (verb.equals("copy") && to.startsWith(ROOT)) {
      send("write", to);
      files.compute(to, (_, _) -> files.get(from));
    } else {
      send("read", from);
      byte[] bytes = files.get(from);
      if (bytes == null) {
        return;
      }
      switch (verb) {
        case "lsf" -> output.add(bytes.length + ";" + name);
        case "hashsum" ->
            output.add(
                HexFormat.of().formatHex(MessageDigests.of("MD5").digest(bytes)) + "  " + name);
        case "copy" -> {
          Files.createDirectories(Objects.requireNonNull(Path.of(to).getParent()));
          Files.write(Path.of(to), bytes);
        }
        default -> throw new AssertionError(words);
      }
    }
  }

  private void move(String from, String to, List<String> words) {
    if (words.contains("--ignore-existing") && files.containsKey(to)) {
      return;
    }
    send("write", to);
    byte[] bytes = isBucket ? files.get(from) : files.remove(from);
    if (bytes != null) {
      files.put(to, bytes);
      if (isBucket) {
        delete(from);
      }
    }
  }

  private void delete(String file) {
    send("delete", file);
    files.remove(file);
  }

  private void list(
      String root, String folder, int depth, List<String> words, List<String> output) {
    if (words.contains("--exclude=/" + folder + "**")) {
      return;
    }
    String directory = root + folder;
    send("list", directory);
    Map<String, Integer> entries = new TreeMap<>();
    below(directory)
        .forEach((file, bytes) -> {
          int end = file.indexOf('/', directory.length()) + 1;
          entries.put(file.substring(root.length(), end == 0 ? file.length() : end), bytes.length);
        });
    entries.forEach((name, size) -> {
      output.add((name.endsWith("/") ? -1 : size) + ";" + name);
      if (name.endsWith("/") && depth > 1) {
        list(root, name, depth - 1, words, output);
      }
    });
  }

  private Map<String, byte[]> below(String directory) {
    return files.subMap(directory, directory + Character.MAX_VALUE);
  }

  private void send(String verb, String path) {
    request.accept(verb + " " + path.substring(ROOT.length()));
  }

  private static String option(List<String> words, String prefix) {
    return words.stream()
        .filter(word -> word.startsWith(prefix))
        .map(word -> word.substring(prefix.length()))
        .findFirst()
        .orElse("");
  }
}
