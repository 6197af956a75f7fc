package io.intarsia.mirror;

import io.intarsia.bytes.RateLimit;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.Json;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A directory or bucket that rclone can reach. Files appear in it whole or not at all. */
public final class Remote {
  private static final Pattern ENTRY = Pattern.compile("(-?\\d{1,18});(.+)", Pattern.DOTALL);

  /** The parameters of a connection string, which may be credentials. */
  private static final Pattern PARAMETERS =
      Pattern.compile("^(:?[\\w. -]+),(?:[^:'\"]|'[^']*'|\"[^\"]*\")*+:");

  /** For more files, rclone lists their directories: it reports no progress for single lookups. */
  private static final int MAX_LOOKUPS = 100;

  private final Rclone rclone;
  private final String path;
  private final RateLimit limit;
  private @Nullable Boolean canRename;
  private boolean hasIncoming;

  /** How a set of files is uploaded. */
  enum Mode {
    /** Immutable files, in parallel. Those that an interrupted run has sent are skipped. */
    ADD(),
    /** In parallel, whatever the remote has. */
    REPLACE("--ignore-times", "--transfers=16"),
    /** Each appears only after those that sort before it. */
    IN_ORDER("--ignore-times", "--check-first", "--order-by=name", "--transfers=1");

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<String> options;

    Mode(String... options) {
      this.options = List.of(options);
    }
  }

  /**
   * @param path in rclone's syntax, such as {@code s3:bucket/images}
   */
  public Remote(Rclone rclone, String path, RateLimit limit) {
    this.rclone = rclone;
    this.path = path;
    this.limit = limit;
  }

  /**
   * The files down to a depth, with their sizes. Directories end with a slash. A remote that does
   * not exist is empty.
   */
  Map<String, Long> list(int depth) throws IOException {
    Map<String, Long> files = list(path, depth);
    hasIncoming |= files.containsKey(Layout.INCOMING + "/");
    return files;
  }

  private Map<String, Long> list(String root, int depth) throws IOException {
    List<String> options =
        List.of("--format=sp", "--max-depth=" + depth, "--exclude=/lost+found/**");
    Rclone.Outcome outcome = rclone.run(command("lsf", options, root), Progress.none());
    Map<String, Long> files = new TreeMap<>();
    if (outcome.status() == Rclone.DIRECTORY_NOT_FOUND) {
      return files;
    }
    for (String line : checked(outcome, "list").lines()) {
      Matcher entry = ENTRY.matcher(line);
      if (entry.matches()) {
        files.put(entry.group(2), Long.parseLong(entry.group(1)));
      }
    }
    return files;
  }

  /** Copies files into a local directory, except those that it already has. */
  void download(List<String> files, Path to, int transfers, Progress progress) throws IOException {
    List<String> options = List.of("--transfers=" + transfers);
    run("read", "copy", options, files, progress, path, to.toAbsolutePath().toString());
  }

  /** Downloads the copy of a file that an interrupted upload did not rename. */
  void downloadIncoming(String file, Path to) throws IOException {
    String root = to.toAbsolutePath().toString();
    run("read", "copy", List.of(), List.of(file), Progress.none(), incoming(), root);
  }

  /** Copies files from a local directory. rclone skips those that do not exist. */
  void upload(Path from, List<String> files, Mode mode, Progress progress) throws IOException {
    if (files.isEmpty()) {
      return;
    }
    String source = from.toAbsolutePath().toString();
    if (!canRename()) {
      run("write to", "copy", mode.options, files, progress, source, path);
      return;
    }
    hasIncoming = true;
    Mode staging = mode == Mode.ADD ? mode : Mode.REPLACE;
    Mode renaming = mode == Mode.ADD ? Mode.REPLACE : mode;
    run("write to", "copy", staging.options, files, progress, source, incoming());
    rename(files, renaming);
  }

  /**
   * Works folder by folder, because rclone refuses to move files into an ancestor of their source.
   */
  private void rename(List<String> files, Mode mode) throws IOException {
    Map<String, List<String>> folders = new TreeMap<>();
    for (String file : files) {
      String[] parts = file.split("/", 2);
      if (parts.length == 1) {
        List<String> words = command("moveto", mode.options, incoming() + "/" + file, at(file));
        checked(rclone.run(words, Progress.none()), "write to");
      } else {
        folders.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(parts[1]);
      }
    }
    for (Map.Entry<String, List<String>> folder : folders.entrySet()) {
      String from = incoming() + "/" + folder.getKey();
      String to = at(folder.getKey());
      run("write to", "move", mode.options, folder.getValue(), Progress.none(), from, to);
    }
  }

  void delete(List<String> files) throws IOException {
    run("delete from", "delete", List.of(), files, Progress.none(), path);
  }

  /** Deletes some of the files, down to a depth, that interrupted uploads have left. */
  void deleteIncoming(int depth, Predicate<String> test) throws IOException {
    List<String> files = Layout.select(list(incoming(), depth).keySet(), test);
    run("delete from", "delete", List.of(), files, Progress.none(), incoming());
  }

  /** Deletes what interrupted uploads have left. */
  void cleanUp() throws IOException {
    if (hasIncoming) {
      Rclone.Outcome outcome = rclone.run(command("purge", List.of(), incoming()), Progress.none());
      if (outcome.status() != Rclone.DIRECTORY_NOT_FOUND) {
        checked(outcome, "delete from");
      }
    }
  }

  /** Object stores cannot rename, but their uploads are atomic. */
  private boolean canRename() throws IOException {
    if (canRename == null) {
      Rclone.Outcome outcome =
          rclone.run(command("backend", List.of(), "features", path), Progress.none());
      Json features = Json.parse(String.join("\n", checked(outcome, "open").lines()));
      canRename = features.text("Features/Move").equals("true");
    }
    return canRename;
  }

  private String incoming() {
    return at(Layout.INCOMING);
  }

  private String at(String file) {
    return path + (path.endsWith(":") || path.endsWith("/") ? "" : "/") + file;
  }

  private void run(
      String action,
      String verb,
      List<String> options,
      List<String> files,
      Progress progress,
      String... paths)
      throws IOException {
    if (files.isEmpty()) {
      return;
    }
    Path list = Files.createTempFile("intarsia-mirror-", ".txt");
    try {
      Files.write(list, files);
      List<String> all = new ArrayList<>(options);
      all.add("--files-from-raw=" + list);
      all.add("--no-traverse=" + (files.size() <= MAX_LOOKUPS));
      checked(rclone.run(command(verb, all, paths), progress), action);
    } finally {
      Files.delete(list);
    }
  }

  private List<String> command(String verb, List<String> options, String... arguments) {
    List<String> words = new ArrayList<>(List.of(verb));
    words.addAll(options);
    if (limit != RateLimit.NONE) {
      words.add("--bwlimit=" + limit.bytesPerSecond() + "B");
    }
    words.add("--");
    words.addAll(List.of(arguments));
    return words;
  }

  private Rclone.Outcome checked(Rclone.Outcome outcome, String action) throws LibraryException {
    String error = outcome.error();
    if (error != null) {
      String reason = error.replaceAll("(?i)((?:key|secret|pass|token)\\w*=)[^,:\\s]+", "$1...");
      throw new LibraryException("cannot %s %s: %s".formatted(action, this, reason));
    }
    return outcome;
  }

  /** Whether rclone takes a path for a local directory: it has no colon before its first slash. */
  public static boolean isLocal(String path) {
    return !path.matches("(?s)[^/]*:.*");
  }

  /** A local directory without symbolic links, as far as it exists. */
  public static Path realPath(String directory) {
    Path whole = Path.of(directory).toAbsolutePath().normalize();
    Path existing = existingPart(whole);
    try {
      return existing.toRealPath().resolve(existing.relativize(whole));
    } catch (IOException e) {
      return whole; // rclone reports why it is inaccessible
    }
  }

  private static Path existingPart(Path path) {
    Path parent = path.getParent();
    return parent == null || Files.exists(path) ? path : existingPart(parent);
  }

  /** Whether this is a local directory on the same file system as another one. */
  boolean sharesFileSystemWith(Path other) throws IOException {
    return isLocal(path)
        && Files.getAttribute(existingPart(realPath(path)), "unix:dev")
            .equals(Files.getAttribute(other, "unix:dev"));
  }

  /**
   * Names that the usual spellings of a destination have in common, without credentials. A
   * directory has two, because a symbolic link may vanish or dangle when its disk is unmounted.
   */
  static List<String> canonicalNames(String path) {
    return isLocal(path)
        ? List.of(displayName(path), realPath(path).toString())
        : List.of(displayName(path).replaceFirst("/+$", ""));
  }

  private static String displayName(String path) {
    return isLocal(path)
        ? Path.of(path).toAbsolutePath().normalize().toString()
        : PARAMETERS.matcher(path).replaceFirst("$1,...:");
  }

  /** As the user gave it, which may be with credentials. */
  String path() {
    return path;
  }

  /** Omits credentials. A directory is absolute, so that it cannot be mistaken for a remote. */
  @Override
  public String toString() {
    return displayName(path);
  }
}
