package io.intarsia.mirror;

import io.intarsia.bytes.RateLimit;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.Json;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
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

  private static final Pattern ENTRY = Pattern.compile("(-?\\d{1,18});(.+)", Pattern.DOTALL);
  private static final Pattern CHECKSUM = Pattern.compile("([0-9a-f]{32,})  (.+)");

  /** The storage classes of S3, Azure and Oracle whose objects must be thawed to be read. */
  private static final Pattern ARCHIVED =
      Pattern.compile("(?i)(GLACIER|DEEP_ARCHIVE|ARCHIVE);(.+)");

  /** The parameters of a connection string, which may be credentials. */
  private static final Pattern PARAMETERS =
      Pattern.compile("^(:?[\\w. -]+),(?:[^:'\"]|'[^']*'|\"[^\"]*\")*+:");

  private final String path;
  private final RateLimit limit;
  private Rclone rclone;
  private @Nullable Backend backend;
  private @Nullable LocalDisks disks;

  /**
   * @param path in rclone's syntax, such as {@code s3:bucket/images}
   */
  public Remote(Rclone rclone, String path, RateLimit limit) {
    this.rclone = rclone;
    this.path = path;
    this.limit = limit;
  }

  Remote child(String folder) {
    Remote child = new Remote(rclone, at(folder), limit);
    child.backend = backend;
    return child;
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

  private Json json(List<String> words) throws IOException {
    return Json.parse(String.join("\n", checked(rclone.run(words, Progress.none()), "open")));
  }

  /**
   * The files down to a depth, with their sizes. Directories end with a slash. A remote that does
   * not exist is empty.
   */
  Map<String, Long> list(int depth) throws IOException {
    Rclone.Outcome outcome = list("sp", depth);
    if (outcome.error() == null) {
      rclone = rclone.withExistingBucket();
    }
    return sizes(outcome);
  }

  private Rclone.Outcome list(String format, int depth) throws IOException {
    List<String> options =
        List.of("--format=" + format, "--max-depth=" + depth, "--exclude=/lost+found/**");
    return rclone.run(command("lsf", options, path), Progress.none());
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
  Set<String> archived(int depth) throws IOException {
    return !backend().isBucket()
        ? Set.of()
        : checked(list("Tp", depth), "list").stream()
            .map(ARCHIVED::matcher)
            .filter(Matcher::matches)
            .map(entry -> entry.group(2))
            .collect(Collectors.toSet());
  }

  /**
   * The checksums of those files that exist and have one. It is empty for a file that damage has
   * made unreadable.
   *
   * @param downloads whether to compute them from the content, instead of asking the remote
   */
  Map<String, String> checksums(
      List<String> files, String hash, boolean downloads, Progress progress) throws IOException {
    List<String> options = new ArrayList<>(List.of(hash, "--download=" + downloads));
    options.addAll(moreTransfers(16));
    Map<String, String> checksums = new HashMap<>();
    List<String> rest = files;
    // Unlike copy, hashsum does not try again by itself.
    for (int attempt = 1; !rest.isEmpty(); attempt++) {
      Rclone.Outcome outcome = run("hashsum", options, rest, progress, path);
      for (String line : outcome.lines()) {
        Matcher entry = CHECKSUM.matcher(line);
        if (entry.matches()) {
          checksums.put(entry.group(2), entry.group(1));
        }
      }
      if (outcome.error() == null || outcome.status() == Rclone.DIRECTORY_NOT_FOUND) {
        break;
      }
      rest = Layout.select(rest, file -> !checksums.containsKey(file));
      if (attempt > 1 || outcome.wasStopped()) {
        requireDamage(outcome, downloads);
        rest.forEach(file -> checksums.put(file, ""));
        break;
      }
    }
    return checksums;
  }

  /** Copies files into a local directory, except those that it already has. */
  void download(List<String> files, Path to, int transfers, Progress progress) throws IOException {
    requireRead(copy(files, to, transfers, progress));
  }

  /**
   * Like {@link #download}, but leaves out the files that damage has made unreadable.
   *
   * @param witnesses files of which one must be in {@code to} afterwards, to prove that the remote
   *     can be read at all
   */
  void downloadReadable(List<String> files, Path to, Set<String> witnesses) throws IOException {
    Rclone.Outcome outcome = copy(files, to, 16, Progress.none());
    if (outcome.error() != null) {
      requireDamage(outcome, witnesses.stream().map(to::resolve).anyMatch(Files::exists));
    }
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

  /** Throws unless damaged files explain a failed read, rather than the connection or the class. */
  private void requireDamage(Rclone.Outcome failed, boolean isPossible) throws IOException {
    if (!isPossible || failed.wasStopped() || !backend().failsOnDamage() || list(1).isEmpty()) {
      requireRead(failed);
    }
  }

  private void requireRead(Rclone.Outcome outcome) throws IOException {
    try {
      checked(outcome, "read");
    } catch (LibraryException e) {
      throw outcome.wasStopped() || !backend().isBucket()
          ? e
          : new LibraryException(
              e.getMessage()
                  + "; if the files are in an archive storage class such as Glacier, thaw them first. Only packs/ and"
                  + " heal/ may be archived; see docs/guides/mirror.md",
              e);
    }
  }

  /** Downloads the copy of a file that an interrupted upload did not rename. */
  void downloadIncoming(String file, Path to) throws IOException {
    child(Layout.INCOMING).download(List.of(file), to, 1, Progress.none());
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
    checked(rclone.run(command("moveto", options, from, to), Progress.none()), "write to");
  }

  void delete(List<String> files) throws IOException {
    checked(run("delete", List.of(), files, Progress.none(), path), "delete from");
  }

  /** Deletes the directory with all that is in it. */
  void purge() throws IOException {
    Rclone.Outcome outcome = rclone.run(command("purge", List.of(), path), Progress.none());
    if (outcome.status() != Rclone.DIRECTORY_NOT_FOUND) {
      checked(outcome, "delete from");
    }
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
      return new Rclone.Outcome(0, List.of(), null);
    }
    Path list = Files.createTempFile("intarsia-mirror-", ".txt");
    try {
      Files.write(list, files);
      List<String> all = new ArrayList<>();
      all.add("--files-from-raw=" + list);
      all.add("--no-traverse=" + (files.size() <= MAX_LOOKUPS));
      all.addAll(options);
      return rclone.run(command(verb, all, paths), progress);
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

  /** Returns the output of a command that has succeeded. */
  private List<String> checked(Rclone.Outcome outcome, String action) throws LibraryException {
    String error = outcome.error();
    if (error != null) {
      String reason = error.replaceAll("(?i)((?:key|secret|pass|token)\\w*=)[^,:\\s]+", "$1...");
      throw new LibraryException("cannot %s %s: %s".formatted(action, this, reason));
    }
    return outcome.lines();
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
