package io.intarsia.mirror;

import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.Json;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A directory or bucket that rclone can reach. {@link RemoteWriter} changes it safely. */
public final class Remote {
  /** For more files, rclone lists their directories: it reports no progress for single lookups. */
  static final int MAX_LOOKUPS = 100;

  /** With --fast-list, rclone still lists them, and only drops the entries. */
  static final String WITHOUT_RECORDS = "--exclude=/records/**";

  private static final Pattern ENTRY = Pattern.compile("(-?\\d{1,18});(.+)", Pattern.DOTALL);
  private static final Pattern CHECKSUM = Pattern.compile("([0-9a-f]{32,})  (.+)");

  /** The parameters of a connection string, which may be credentials. */
  private static final Pattern PARAMETERS =
      Pattern.compile("^(:?[\\w. -]+),(?:[^:'\"]|'[^']*'|\"[^\"]*\")*+:");

  private final String path;
  private final RateLimit limit;
  private final Runner runner;
  private Rclone rclone;
  private @Nullable Remote parent;
  private @Nullable Backend backend;
  private @Nullable LocalDisks disks;

  /** Runs rclone's commands. A simulation interprets them instead. */
  @FunctionalInterface
  interface Runner {
    Rclone.Outcome run(Rclone rclone, List<String> words, Progress progress) throws IOException;
  }

  /**
   * @param path in rclone's syntax, such as {@code s3:bucket/images}
   */
  public Remote(Rclone rclone, String path, RateLimit limit) {
    this(rclone, path, limit, Rclone::run);
  }

  Remote(Rclone rclone, String path, RateLimit limit, Runner runner) {
    this.runner = runner;
    this.rclone = rclone;
    this.path = path;
    this.limit = limit;
  }

  Remote child(String folder) {
    Remote child = new Remote(rclone, at(folder), limit, runner);
    child.backend = backend;
    child.parent = this;
    return child;
  }

  /** The whole mirror, even if this is one of its folders. */
  Remote root() {
    return parent == null ? this : parent.root();
  }

  Backend backend() throws IOException {
    if (backend == null) {
      backend = Backend.of(json(command("backend", List.of(), "features", path)));
    }
    return backend;
  }

  /** The disks that held the remote when this was first called. */
  LocalDisks disks() throws IOException {
    if (disks == null) {
      Json remotes =
          isLocal(path) || backend().isBucket() ? Json.EMPTY : json(List.of("config", "dump"));
      disks = new LocalDisks(new RcloneConfig(remotes, rclone.variables()).directories(path));
    }
    return disks;
  }

  /** Whether the remote has the header of a store. */
  public boolean holdsStore() throws IOException {
    return Layout.HEADERS.stream().anyMatch(list(1)::containsKey);
  }

  private Json json(List<String> words) throws IOException {
    return Json.parse(
        String.join("\n", checked(runner.run(rclone, words, Progress.none()), "open")));
  }

  /**
   * The files down to a depth, with their sizes. Directories end with a slash. A remote that does
   * not exist is empty.
   */
  Map<String, Long> list(int depth) throws IOException {
    return listed(list("sp", depth));
  }

  /** Omits the folder that grows with the store's age. */
  Map<String, Long> listWithoutRecords(int depth) throws IOException {
    return listed(list("sp", depth, WITHOUT_RECORDS));
  }

  private Map<String, Long> listed(Rclone.Outcome outcome) throws IOException {
    if (outcome.error() == null) {
      rclone = rclone.withExistingBucket();
    }
    return sizes(outcome);
  }

  private Rclone.Outcome list(String format, int depth, String... filters) throws IOException {
    List<String> options =
        new ArrayList<>(
            List.of("--format=" + format, "--max-depth=" + depth, "--exclude=/lost+found/**"));
    options.addAll(List.of(filters));
    return runner.run(rclone, command("lsf", options, path), Progress.none());
  }

  /**
   * The sizes of those files that exist, even if listings lag. Takes up to {@link #MAX_LOOKUPS}.
   */
  Map<String, Long> lookUp(List<String> files) throws IOException {
    List<String> options = List.of("--format=sp", "--recursive", "--files-only");
    return sizes(run("lsf", options, files, Progress.none(), path));
  }

  private Map<String, Long> sizes(Rclone.Outcome outcome) throws IOException {
    Map<String, Long> files = new TreeMap<>();
    if (outcome.status() != Rclone.DIRECTORY_NOT_FOUND) {
      for (String line : checked(outcome, "list")) {
        Matcher entry = ENTRY.matcher(line);
        if (entry.matches()) {
          files.put(entry.group(2), Long.parseLong(entry.group(1)));
        }
      }
    }
    return files;
  }

  /** The files, down to a depth, that are in an archive storage class. */
  Set<String> archived(int depth, String... filters) throws IOException {
    if (!backend().isBucket()) {
      return Set.of();
    }
    return ArchivedFiles.find(checked(list("Tp", depth, filters), "list"), rclone, path);
  }

  /**
   * The checksums of those files that exist and have one. It is empty for a file that damage has
   * made unreadable.
   *
   * @param downloads whether to compute them from the content, instead of asking the remote
   */
  Map<String, String> checksums(
      List<String> files, String hash, boolean downloads, Progress progress) throws IOException {
    List<String> options = List.of(hash, "--download=" + downloads);
    Map<String, String> checksums = new HashMap<>();
    List<String> rest = files;
    // Unlike copy, hashsum does not try again by itself.
    for (int attempt = 1; !rest.isEmpty(); attempt++) {
      Rclone.Outcome outcome = hashsum(options, rest, progress);
      checksums.putAll(checksums(outcome));
      if (outcome.error() == null || outcome.status() == Rclone.DIRECTORY_NOT_FOUND) {
        break;
      }
      rest = Layout.select(rest, file -> !checksums.containsKey(file));
      if (outcome.wasStopped() || (attempt > 1 && !downloads)) {
        throw readFailure(outcome);
      }
      if (attempt > 1) {
        checksums.putAll(new FailedReads(this, outcome, rest).readAgain(hash));
        break;
      }
    }
    return checksums;
  }

  Rclone.Outcome hashsum(List<String> options, List<String> files, Progress progress)
      throws IOException {
    List<String> all = new ArrayList<>(options);
    all.addAll(moreTransfers(16));
    return run("hashsum", all, files, progress, path);
  }

  /** Parses the output of {@link #hashsum}. */
  static Map<String, String> checksums(Rclone.Outcome outcome) {
    return outcome.lines().stream()
        .map(CHECKSUM::matcher)
        .filter(Matcher::matches)
        .collect(Collectors.toMap(entry -> entry.group(2), entry -> entry.group(1), (a, _) -> a));
  }

  /**
   * Copies files into a local directory, except those that it already has. Throws if the remote
   * refuses one, the connection fails or the directory is full.
   *
   * @return the files that damage has made unreadable, each with rclone's error
   */
  Map<String, String> download(List<String> files, Path to, int transfers, Progress progress)
      throws IOException {
    Map<String, String> unreadable = new TreeMap<>();
    while (true) {
      List<String> rest = Layout.select(files, file -> !unreadable.containsKey(file));
      Rclone.Outcome outcome = copy(rest, to, transfers, progress);
      if (outcome.error() == null) {
        return unreadable;
      }
      if (outcome.wasStopped() && outcome.status() != Rclone.TOO_MANY_ERRORS) {
        throw readFailure(outcome);
      }
      Map<String, String> errors = outcome.failedFiles();
      List<String> failed =
          Layout.select(rest, file -> errors.containsKey(file) && !Files.exists(to.resolve(file)));
      List<String> damaged = new FailedReads(this, outcome, failed).damaged();
      if (damaged.isEmpty()) {
        throw failure(outcome, "download from");
      }
      damaged.forEach(file -> unreadable.put(file, redacted(errors.getOrDefault(file, ""))));
    }
  }

  /** Appends the rest of a file to a local copy of its start, up to the first read error. */
  Rclone.Outcome append(String file, Path copy) throws IOException {
    List<String> words = command("cat", List.of("--offset=" + Files.size(copy)), at(file));
    Rclone.Outcome outcome = rclone.run(words, Redirect.appendTo(copy.toFile()), Progress.none());
    if (outcome.wasStopped()) {
      throw readFailure(outcome);
    }
    return outcome;
  }

  private Rclone.Outcome copy(List<String> files, Path to, int transfers, Progress progress)
      throws IOException {
    String root = to.toAbsolutePath().toString();
    Rclone.Outcome outcome = run("copy", moreTransfers(transfers), files, progress, path, root);
    if (outcome.error() != null || files.size() > MAX_LOOKUPS) {
      return outcome;
    }
    // With version_at, rclone 1.60 lists files that it cannot look up.
    List<String> rest = Layout.select(files, file -> !Files.exists(to.resolve(file)));
    return run("copy", List.of("--no-traverse=false"), rest, progress, path, root);
  }

  LibraryException readFailure(Rclone.Outcome outcome) throws IOException {
    LibraryException failure = failure(outcome, "read");
    boolean mayBeArchived = !outcome.wasStopped() || outcome.status() == Rclone.TOO_MANY_ERRORS;
    return mayBeArchived && backend().isBucket()
        ? new LibraryException(
            failure.getMessage()
                + "; if the files are in an archive storage class such as Glacier, thaw them first. Only packs/ and"
                + " heal/ may be archived; see docs/guides/mirror.md")
        : failure;
  }

  /**
   * The option for more transfers at once than rclone's default. Servers other than object stores
   * often limit connections, and the user's own limit always applies.
   */
  List<String> moreTransfers(int transfers) throws IOException {
    return backend().isBucket() && !rclone.variables().containsKey("RCLONE_TRANSFERS")
        ? List.of("--transfers=" + transfers)
        : List.of();
  }

  /** Copies or moves files from one directory to another. */
  void transfer(
      String verb,
      List<String> options,
      List<String> files,
      Progress progress,
      String from,
      String to)
      throws IOException {
    checked(run(verb, options, files, progress, from, to), "write to");
  }

  void move(List<String> options, String from, String to) throws IOException {
    checked(runner.run(rclone, command("moveto", options, from, to), Progress.none()), "write to");
  }

  void delete(List<String> files) throws IOException {
    checked(run("delete", List.of(), files, Progress.none(), path), "delete from");
  }

  /** Deletes the directory with all that is in it. */
  void purge() throws IOException {
    Rclone.Outcome outcome = runner.run(rclone, command("purge", List.of(), path), Progress.none());
    if (outcome.status() != Rclone.DIRECTORY_NOT_FOUND) {
      checked(outcome, "delete from");
    }
  }

  /** The directories that a write here would create, innermost first. A bucket counts as one. */
  List<String> missingDirectories() throws IOException {
    List<String> missing = new ArrayList<>();
    String directory = path;
    while (!directory.isEmpty()
        && !missing.contains(directory)
        && runner.run(rclone, command("lsf", List.of(), directory), Progress.none()).status()
            == Rclone.DIRECTORY_NOT_FOUND) {
      missing.add(directory);
      directory = directory.replaceFirst("[^/:]+/*$", "");
    }
    return missing;
  }

  /** Removes those of the directories that exist and are empty. */
  void removeIfEmpty(List<String> directories) throws IOException {
    for (String directory : directories) {
      runner.run(rclone, command("rmdir", List.of("--retries=1"), directory), Progress.none());
    }
  }

  /** Removes this directory and those below it, as far as they hold no files. */
  void removeEmptyDirectories() throws IOException {
    runner.run(rclone, command("rmdirs", List.of("--retries=1"), path), Progress.none());
  }

  String at(String file) {
    return join(path, file);
  }

  static String join(String path, String file) {
    return path + (path.endsWith(":") || path.endsWith("/") ? "" : "/") + file;
  }

  /** Runs a command on some files of a directory. The options override the defaults. */
  private Rclone.Outcome run(
      String verb, List<String> options, List<String> files, Progress progress, String... paths)
      throws IOException {
    if (files.isEmpty()) {
      return new Rclone.Outcome(0, List.of(), null, Map.of());
    }
    Path list = Files.createTempFile("intarsia-mirror-", ".txt");
    try {
      Files.write(list, files);
      List<String> all = new ArrayList<>();
      all.add("--files-from-raw=" + list);
      all.add("--no-traverse=" + (files.size() <= MAX_LOOKUPS));
      all.addAll(options);
      return runner.run(rclone, command(verb, all, paths), progress);
    } finally {
      Files.delete(list);
    }
  }

  private List<String> command(String verb, List<String> options, String... arguments) {
    List<String> words = new ArrayList<>(List.of(verb));
    words.addAll(options);
    if (backend != null
        && backend.isShare()
        && !rclone.variables().containsKey("RCLONE_CHECKERS")) {
      words.add("--checkers=4"); // desktop editions of Windows accept 20 connections
    }
    if (limit != RateLimit.NONE) {
      words.add("--bwlimit=" + limit.bytesPerSecond() + "B");
    }
    words.add("--");
    words.addAll(List.of(arguments));
    return words;
  }

  /** Returns the output of a command that has succeeded. */
  private List<String> checked(Rclone.Outcome outcome, String action) throws LibraryException {
    if (outcome.error() != null) {
      throw failure(outcome, action);
    }
    return outcome.lines();
  }

  private LibraryException failure(Rclone.Outcome outcome, String action) {
    return new LibraryException(
        "cannot %s %s: %s".formatted(action, this, redacted(String.valueOf(outcome.error()))));
  }

  static String redacted(String error) {
    return error.replaceAll("(?i)((?:key|secret|pass|token)\\w*=)[^,:\\s]+", "$1...");
  }

  /**
   * Whether rclone takes a path for a local directory. A remote's name has no slash, and ends at a
   * colon, or at a comma before its parameters.
   */
  public static boolean isLocal(String path) {
    return !path.matches("(?s)[^/,:]*+(,[^:]*+)?:.*");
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

  static Path existingPart(Path path) {
    Path parent = path.getParent();
    return parent == null || Files.exists(path) ? path : existingPart(parent);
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

  /** The name under which a store keeps a destination's status. */
  public static String statusName(String path) {
    return canonicalNames(path).getFirst();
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
