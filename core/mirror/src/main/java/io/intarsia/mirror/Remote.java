package io.intarsia.mirror;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.mirror.RemoteSession.Entry;
import io.intarsia.mirror.RemoteSession.Existing;
import io.intarsia.mirror.RemoteSession.Pace;
import io.intarsia.mirror.RemoteSession.StoppedException;
import io.intarsia.mirror.RemoteSession.Task;
import io.intarsia.store.StoreFile;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A directory or bucket that rclone can reach. {@link RemoteWriter} changes it safely. Its first
 * use starts a process, which runs until {@link #disconnect}.
 */
public final class Remote {
  /** For more files, listing their directories takes fewer requests. */
  static final int MAX_LOOKUPS = 100;

  private static final String LOST_AND_FOUND = "lost+found/";

  /** The parameters of a connection string, which may be credentials. */
  private static final Pattern PARAMETERS =
      Pattern.compile("^(:?[\\w. -]+),(?:[^:'\"]|'[^']*'|\"[^\"]*\")*+:");

  private final String path;
  private final Rclone rclone;
  private final RemoteSession session;
  private final RemoteSession undecrypted;
  private @Nullable Remote parent;
  private @Nullable LocalDisks disks;

  /**
   * @param path in rclone's syntax, such as {@code s3:bucket/images}
   */
  public Remote(Rclone rclone, String path, RateLimit limit) {
    this(
        limit == RateLimit.NONE ? rclone : rclone.with("BWLIMIT", limit.bytesPerSecond() + "B"),
        path,
        each -> new RcloneSession(each, path));
  }

  Remote(Rclone rclone, String path, Function<Rclone, RemoteSession> sessions) {
    this(
        rclone,
        path,
        sessions.apply(rclone),
        sessions.apply(rclone.with("CRYPT_NO_DATA_ENCRYPTION", "true")));
  }

  private Remote(Rclone rclone, String path, RemoteSession session, RemoteSession undecrypted) {
    this.rclone = rclone;
    this.path = path;
    this.session = session;
    this.undecrypted = undecrypted;
  }

  Remote child(String folder) {
    Remote child = new Remote(rclone, at(folder), session, undecrypted);
    child.parent = this;
    return child;
  }

  /** The same files, with their content as a crypt remote stores it. This takes another process. */
  Remote undecrypted() {
    return new Remote(rclone, path, undecrypted, undecrypted);
  }

  void disconnect() {
    session.disconnect();
    undecrypted.disconnect();
  }

  void pause(Duration time) throws IOException {
    session.pause(time);
  }

  /** Makes the changes of other hosts visible, as each listing and lookup does. */
  void refresh() throws IOException {
    try {
      session.refresh();
    } catch (StoppedException e) {
      throw failure("open", e);
    }
  }

  /** The whole mirror, even if this is one of its folders. */
  Remote root() {
    return parent == null ? this : parent.root();
  }

  Backend backend() throws IOException {
    return backend("open");
  }

  private Backend backend(String action) throws IOException {
    try {
      return session.backend();
    } catch (StoppedException e) {
      throw failure(action, e);
    }
  }

  /** The disks that held the remote when this was first called. */
  LocalDisks disks() throws IOException {
    if (disks == null) {
      JsonNode remotes =
          isLocal(path) || backend().isBucket()
              ? MissingNode.getInstance()
              : session.configuration();
      disks = new LocalDisks(new RcloneConfig(remotes, rclone.variables()).directories(path));
    }
    return disks;
  }

  /** Whether another host would get the files of this or another destination as they are. */
  boolean exposes(String destination) throws IOException {
    return !isLocal(destination)
        && new RcloneConfig(session.configuration(), rclone.variables()).exposes(destination);
  }

  /** Whether the remote has the header of a store. */
  public boolean holdsStore() throws IOException {
    try {
      return Layout.HEADERS.stream().anyMatch(list(1)::containsKey);
    } finally {
      disconnect();
    }
  }

  /**
   * The files down to a depth, with their sizes. Directories end with a slash. A remote that does
   * not exist is empty.
   */
  Map<String, Long> list(int depth) throws IOException {
    return sizes(tree(depth, LOST_AND_FOUND));
  }

  /** Omits the folder that grows with the store's age. */
  Map<String, Long> listWithoutRecords(int depth) throws IOException {
    return sizes(tree(depth, LOST_AND_FOUND, RecordFile.PREFIX));
  }

  /** Omits all folders that grow with the store's age or size. */
  Map<String, Long> listBriefly(int depth) throws IOException {
    return sizes(
        tree(
            depth,
            LOST_AND_FOUND,
            RecordFile.PREFIX,
            StoreFile.PACK.folder(),
            StoreFile.PARITY.folder(),
            StoreFile.MANIFEST_COPY.folder()));
  }

  private Map<String, Entry> tree(int depth, String... omitted) throws IOException {
    refresh();
    boolean isAtOnce =
        depth > 1
            && rclone.setting("FAST_LIST").matches("(?i)1|t|true")
            && backend("list").canListTree();
    return new RemoteListing(this).tree(depth, List.of(omitted), isAtOnce);
  }

  /**
   * The sizes of those files that exist, even if listings lag. Takes up to {@link #MAX_LOOKUPS}.
   */
  Map<String, Long> lookUp(List<String> files) throws IOException {
    refresh();
    return sizes(new RemoteListing(this).files(files, null));
  }

  private static Map<String, Long> sizes(Map<String, Entry> entries) {
    Map<String, Long> sizes = new TreeMap<>();
    entries.forEach((name, entry) -> sizes.put(name, entry.size()));
    return sizes;
  }

  /** The files other than records, down to a depth, that are in an archive storage class. */
  Set<String> archived(int depth) throws IOException {
    return backend().isBucket()
        ? ArchivedFiles.find(this, tree(depth, RecordFile.PREFIX))
        : Set.of();
  }

  RemoteReader reader() {
    return new RemoteReader(this);
  }

  /** The pace of listings, lookups and deletions. */
  Pace checks(String action) throws IOException {
    return new Pace(rclone.checkers(backend(action)), false);
  }

  /**
   * The pace of transfers. Servers other than object stores often limit connections, and the user's
   * own limit always applies.
   */
  Pace transfers(int forBucket) throws IOException {
    return new Pace(rclone.count("TRANSFERS", backend().isBucket() ? forBucket : 4), false);
  }

  /** Copies files from a local directory, except those that do not exist. */
  void upload(Path from, List<String> files, Existing existing, Pace pace, Progress progress)
      throws IOException {
    change(
        "write to",
        files,
        pace,
        progress,
        (requests, file) -> {
          Path source = from.toAbsolutePath().resolve(file);
          if (!requests.copy(source.toString(), at(file), existing) && Files.exists(source)) {
            throw new LibraryException("the file did not arrive");
          }
        });
  }

  /** Moves files into another folder of the mirror, and returns those that do not exist. */
  Set<String> move(List<String> files, Remote to, Existing existing, Pace pace) throws IOException {
    Set<String> missing = ConcurrentHashMap.newKeySet();
    change(
        "write to",
        files,
        pace,
        Progress.none(),
        (requests, file) -> {
          if (!requests.move(at(file), to.at(file), existing)) {
            missing.add(file);
          }
        });
    return missing;
  }

  void delete(List<String> files) throws IOException {
    delete(files, checks("delete from"));
  }

  void delete(List<String> files, Pace pace) throws IOException {
    change(
        "delete from", files, pace, Progress.none(), (requests, file) -> requests.delete(at(file)));
  }

  /** Deletes the directory with all that is in it. */
  void purge() throws IOException {
    change(
        "delete from",
        List.of(""),
        Pace.IN_ORDER,
        Progress.none(),
        (requests, _) -> {
          if (requests.list(path, false, null) != null) {
            requests.purge(path);
          }
        });
  }

  /** The directories that a write here would create, innermost first. A bucket counts as one. */
  List<String> missingDirectories() throws IOException {
    List<String> missing = new CopyOnWriteArrayList<>();
    tryOnce(
        "list",
        path,
        (requests, _) -> {
          String directory = path;
          while (!directory.isEmpty()
              && !missing.contains(directory)
              && requests.list(directory, false, null) == null) {
            missing.add(directory);
            directory = directory.replaceFirst("[^/:]+/*$", "");
          }
        });
    return missing;
  }

  /** Removes those of the directories that exist and are empty. */
  void removeIfEmpty(List<String> directories) throws IOException {
    for (String directory : directories) {
      tryOnce("delete from", directory, (requests, _) -> requests.removeEmpty(directory, false));
    }
  }

  /** Removes this directory and those below it, as far as they hold no files. */
  void removeEmptyDirectories() throws IOException {
    try {
      tryOnce("delete from", path, (requests, _) -> requests.removeEmpty(path, true));
    } catch (LibraryException e) {
      DebugLog.ignored("cannot remove a mirror's empty directories", e);
    }
  }

  String at(String file) {
    return join(path, file);
  }

  static String join(String path, String file) {
    return path + (path.endsWith(":") || path.endsWith("/") ? "" : "/") + file;
  }

  /** How often a transfer or deletion is tried. rclone's API leaves that to its caller. */
  int attempts() {
    return rclone.count("RETRIES", 3);
  }

  private void change(String action, List<String> files, Pace pace, Progress progress, Task task)
      throws IOException {
    require(action, attempt(action, files, pace, attempts(), progress, task));
  }

  Map<String, String> tryOnce(String action, String item, Task task) throws IOException {
    return attempt(action, List.of(item), Pace.IN_ORDER, 1, Progress.none(), task);
  }

  /**
   * Like {@link RemoteSession#forEach}, but repeats what has not succeeded.
   *
   * @param action completes "cannot ... REMOTE"
   */
  Map<String, String> attempt(
      String action, List<String> items, Pace pace, int attempts, Progress progress, Task task)
      throws IOException {
    Set<String> done = ConcurrentHashMap.newKeySet();
    List<String> rest = items.stream().distinct().toList();
    for (int attempt = 1; !rest.isEmpty(); attempt++) {
      try {
        Map<String, String> errors =
            session.forEach(
                rest,
                pace,
                progress,
                (requests, item) -> {
                  task.run(requests, item);
                  done.add(item);
                });
        if (errors.isEmpty() || attempt >= attempts) {
          return errors;
        }
        DebugLog.event("repeating {} failed requests to the mirror", errors.size());
      } catch (StoppedException e) {
        throw failure(action, e);
      }
      rclone.pauseBeforeRetry();
      rest = rest.stream().filter(item -> !done.contains(item)).toList();
    }
    return Map.of();
  }

  void require(String action, Map<String, String> errors) throws LibraryException {
    if (!errors.isEmpty()) {
      throw failure(action, errors);
    }
  }

  /** Describes the first of some errors. */
  LibraryException failure(String action, Map<String, String> errors) {
    var first = errors.entrySet().iterator().next();
    String file = first.getValue().contains(first.getKey()) ? "" : first.getKey() + ": ";
    return failure(action, "rclone failed: " + file + first.getValue());
  }

  private LibraryException failure(String action, StoppedException cause) {
    return failure(action, String.valueOf(cause.getMessage()));
  }

  private LibraryException failure(String action, String reason) {
    String line = redacted(reason).replace(Rclone.ALIAS, root().toString());
    return new LibraryException("cannot %s %s: %s".formatted(action, root(), line));
  }

  /** Makes one line of an error, without credentials. */
  static String redacted(String error) {
    return error
        .strip()
        .replaceAll("\\s+", " ")
        .replaceAll("(?i)((?:key|secret|pass|token)\\w*=)[^,:\\s]+", "$1...");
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
