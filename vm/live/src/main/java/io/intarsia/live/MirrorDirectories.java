package io.intarsia.live;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Names and finds the directories in which this host keeps the local state of mirrors. */
public final class MirrorDirectories {
  /** Begins the names of the units and sockets of restored VMs' NBD servers. */
  public static final String SERVER_PREFIX = "intarsia-vm-";

  public static final Path UNITS = Path.of("/etc/systemd/system");

  private static final String MIRRORS = "intarsia/mirrors";
  private static final Pattern QUOTED = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"");

  private MirrorDirectories() {}

  /** The parent of the directories that commands with this environment use. */
  public static Path root(Map<String, String> environment) {
    String xdg = environment.getOrDefault("XDG_STATE_HOME", "");
    return xdg.startsWith("/") ? Path.of(xdg, MIRRORS) : defaultRoot(environment);
  }

  private static Path defaultRoot(Map<String, String> environment) {
    String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
    return Path.of(home, ".local/state", MIRRORS).toAbsolutePath();
  }

  /** Begins the name of each directory for a mirror of this store. */
  public static String prefix(String storeId) {
    return storeId.substring(0, 12) + "-";
  }

  /**
   * Each directory, with the exports that it serves to restored VMs. Their servers name the
   * directory, which matters because the nightly job may lack the variables of the user's shell.
   */
  public static Map<Path, Set<String>> find(Map<String, String> environment, Path units)
      throws IOException {
    Map<Path, Set<String>> found = new TreeMap<>();
    for (Path root : List.of(root(environment), defaultRoot(environment))) {
      list(root, "*-*").forEach(directory -> found.put(directory, new HashSet<>()));
    }
    for (List<String> words : commandLines(units)) {
      int store = words.indexOf("--store") + 1;
      int command = store + 1;
      while (command < words.size() && words.get(command).startsWith("-")) {
        command += words.get(command).equals("--key-file") ? 2 : 1;
      }
      boolean isServer = store > 0 && command < words.size() && words.get(command).equals("nbd");
      if (isServer && words.get(store).matches("(?s)/.*" + MIRRORS + "/.+")) {
        found
            .computeIfAbsent(Path.of(words.get(store)), _ -> new HashSet<>())
            .addAll(words.stream().filter(word -> word.startsWith("live/")).toList());
      }
    }
    found.keySet().removeIf(directory -> !Files.isDirectory(directory.resolve("live")));
    return found;
  }

  /** Those of the servers' units and, if any server listens, of this user's processes. */
  private static List<List<String>> commandLines(Path units) throws IOException {
    List<List<String>> commands = new ArrayList<>();
    for (Path unit : list(units, SERVER_PREFIX + "*.service")) {
      commands.add(
          QUOTED.matcher(ownFile(unit)).results().map(it -> unquote(it.group(1))).toList());
    }
    if (text(Path.of("/proc/net/unix")).contains("/" + SERVER_PREFIX)) {
      for (Path process : list(Path.of("/proc"), "[0-9]*")) {
        commands.add(List.of(ownFile(process.resolve("cmdline")).split("\0", -1)));
      }
    }
    return commands;
  }

  /** Undoes the escapes of a command line in systemd.service(5). */
  private static String unquote(String word) {
    return word.replaceAll("\\\\(.)", "$1").replace("%%", "%").replace("$$", "$");
  }

  /** Empty for the file of another user, who must not decide what a backup reads or protects. */
  private static String ownFile(Path file) {
    try {
      Object self = Files.getAttribute(Path.of("/proc/self"), "unix:uid");
      return Files.getAttribute(file, "unix:uid").equals(self) ? text(file) : "";
    } catch (IOException e) {
      return ""; // the process has ended
    }
  }

  private static String text(Path file) throws IOException {
    return Files.isReadable(file)
        ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
        : "";
  }

  private static List<Path> list(Path directory, String glob) throws IOException {
    List<Path> files = new ArrayList<>();
    if (Files.isDirectory(directory) && Files.isReadable(directory)) {
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, glob)) {
        entries.forEach(files::add);
      }
    }
    return files;
  }
}
