package io.intarsia.mirror;

import io.intarsia.bytes.file.FileTrees;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.Json;
import io.intarsia.mirror.RemoteSession.Entry;
import io.intarsia.mirror.RemoteSession.Existing;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;

/** The requests of one {@link RcloneStep}, as calls of rclone's API that share their statistics. */
final class RcloneRequests implements RemoteSession.Requests {
  private final RcloneControl control;
  private final String root;
  private final int checkers;
  private final int readAttempts;
  private final String group = UUID.randomUUID().toString();
  private final AtomicLong readBytes = new AtomicLong();
  private volatile boolean hasCopied;
  private volatile boolean hasListed;
  private volatile boolean hasMissed;
  private volatile boolean isBulk;

  /** A path as the API takes it. rclone has separate connections for each {@code fs}. */
  private record Location(String fs, String remote) {
    Map<String, Object> with(Map<String, ?> others) {
      Map<String, Object> parameters = new HashMap<>(others);
      parameters.putAll(Map.of("fs", fs, "remote", remote));
      return parameters;
    }
  }

  /**
   * @param root the path for which {@link Rclone#ALIAS} stands
   */
  RcloneRequests(RcloneControl control, String root, int checkers, int readAttempts) {
    this.control = control;
    this.root = Remote.join(root, "");
    this.checkers = checkers;
    this.readAttempts = readAttempts;
  }

  private Location directory(String path) {
    String whole = Remote.join(path, "");
    return whole.startsWith(root)
        ? new Location(Rclone.ALIAS, whole.substring(root.length()).replaceFirst("/$", ""))
        : new Location(path, "");
  }

  private Location file(String path) {
    int name = path.lastIndexOf('/') + 1;
    return path.startsWith(root)
        ? new Location(Rclone.ALIAS, path.substring(root.length()))
        : new Location(path.substring(0, name), path.substring(name));
  }

  @Override
  public @Nullable List<Entry> list(String directory, boolean isRecursive, @Nullable String hash)
      throws IOException {
    Location location = directory(directory);
    String prefix = location.remote.isEmpty() ? "" : location.remote + "/";
    Map<String, ?> parameters = location.with(Map.of("opt", fields("recurse", hash)));
    try (var response =
        post("operations/list", parameters, Map.of("MaxDepth", isRecursive ? -1 : 1))) {
      if (response.status() == RcloneControl.NOT_FOUND) {
        hasMissed = true;
        return null;
      }
      hasListed = true;
      return entries(
          response,
          item -> entry(item.path("Path").asString("").substring(prefix.length()), item, hash));
    }
  }

  @Override
  public @Nullable Entry lookUp(String file, @Nullable String hash) throws IOException {
    Map<String, ?> parameters =
        file(file).with(Map.of("opt", fields("filesOnly", hash), "_group", group));
    JsonNode item = control.call("operations/stat", parameters).path("item");
    return item.isEmpty() ? null : entry(item.path("Name").asString(""), item, hash);
  }

  @Override
  public List<Entry> listStorageClasses(String directory) throws IOException {
    Map<String, ?> parameters =
        Map.of("fs", directory, "command", "restore-status", "opt", Map.of("all", ""));
    try (var response = post("backend/command", parameters, Map.of())) {
      return entries(
          response,
          item ->
              new Entry(
                  item.path("Remote").asString(""), 0, "", item.path("StorageClass").asString("")));
    }
  }

  /** On an object store, the time and type would cost a request for each file. */
  private static Map<String, ?> fields(String flag, @Nullable String hash) {
    return Map.of(
        flag,
        true,
        "noModTime",
        true,
        "noMimeType",
        true,
        "hashTypes",
        Stream.ofNullable(hash).toList());
  }

  private static Entry entry(String name, JsonNode item, @Nullable String hash) {
    return item.path("IsDir").asBoolean(false)
        ? new Entry(name + "/", -1, "", "")
        : new Entry(
            name,
            RcloneStep.number(item, "Size"),
            item.at("/Hashes/" + hash).asString(""),
            item.path("Tier").asString(""));
  }

  /** Parses the objects of a result one by one, because there may be millions. */
  private static List<Entry> entries(
      RcloneControl.Response response, Function<JsonNode, Entry> parser) throws IOException {
    List<Entry> entries = new ArrayList<>();
    try (JsonParser in = response.requireSuccess().parser()) {
      in.nextToken();
      for (JsonToken token = in.nextToken();
          token != JsonToken.END_OBJECT;
          token = in.nextToken()) {
        if (token == null || entries.size() == Rclone.MAX_FILES) {
          throw new LibraryException("the listing is incomplete or too long");
        }
        if (token == JsonToken.START_OBJECT) {
          entries.add(parser.apply(Json.read(in)));
        }
      }
    } catch (JacksonException e) {
      throw new LibraryException("the listing is incomplete", e);
    }
    return entries;
  }

  @Override
  public boolean read(String file, long offset, OutputStream to) throws IOException {
    Location location = file(file);
    long at = offset;
    for (int attempt = 1; ; attempt++) {
      try (var response = control.get(location.fs, location.remote, at)) {
        if (!response.isSuccess() && at == 0) {
          // Only a failed lookup has a JSON body; a file that cannot be opened has this status too.
          boolean isMissing =
              response.status() == RcloneControl.NOT_FOUND && response.json().has("error");
          return !isMissing && readCopy(file, to);
        }
        long bytes = response.isSuccess() ? transfer(response.body(), to) : 0;
        if (response.isSuccess() && bytes >= response.length()) {
          return true;
        }
        at += bytes;
        if (bytes == 0 || attempt >= readAttempts) {
          throw new LibraryException("the download broke off at byte " + at);
        }
      }
    }
  }

  private long transfer(InputStream from, OutputStream to) throws IOException {
    byte[] buffer = new byte[64 << 10];
    long bytes = 0;
    for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
      to.write(buffer, 0, count);
      readBytes.addAndGet(count);
      bytes += count;
    }
    return bytes;
  }

  /** Unlike a read, a copy tells why the remote refuses a file, and sends the user's headers. */
  private boolean readCopy(String file, OutputStream to) throws IOException {
    Path directory = Files.createTempDirectory("intarsia-mirror-").toAbsolutePath();
    try {
      Path copy = directory.resolve("copy");
      boolean exists = copy(file, copy.toString(), Existing.OVERWRITE);
      if (exists) {
        Files.copy(copy, to);
      }
      return exists;
    } finally {
      FileTrees.delete(directory);
    }
  }

  @Override
  public boolean copy(String from, String to, Existing existing) throws IOException {
    hasCopied = true;
    return copyOrMove("operations/copyfile", file(from), file(to), existing);
  }

  @Override
  public boolean move(String from, String to, Existing existing) throws IOException {
    return copyOrMove("operations/movefile", file(from), file(to), existing);
  }

  private boolean copyOrMove(String method, Location from, Location to, Existing existing)
      throws IOException {
    return change(
        method,
        Map.of("srcFs", from.fs, "srcRemote", from.remote, "dstFs", to.fs, "dstRemote", to.remote),
        switch (existing) {
          case KEEP -> Map.of("IgnoreExisting", true, "NoCheckDest", false);
          case KEEP_IF_SAME -> Map.of();
          case REPLACE -> Map.of("IgnoreTimes", true);
          case OVERWRITE -> Map.of("NoCheckDest", true);
        });
  }

  @Override
  public void downloadListed(String directory, List<String> files, Path to, int transfers)
      throws IOException {
    hasCopied = true;
    isBulk = true;
    Location from = directory(directory);
    Path list = Files.createTempFile("intarsia-mirror-", ".txt");
    try {
      Map<String, ?> filter = Map.of("FilesFromRaw", List.of(Files.write(list, files).toString()));
      boolean isFound =
          change(
              "sync/copy",
              Map.of(
                  "srcFs",
                  from.fs + from.remote,
                  "dstFs",
                  to.toAbsolutePath().toString(),
                  "_filter",
                  filter),
              Map.of("NoTraverse", false, "Transfers", transfers));
      if (!isFound) {
        throw new LibraryException("a file or directory is gone");
      }
    } finally {
      Files.delete(list);
    }
  }

  @Override
  public void delete(String file) throws IOException {
    change("operations/deletefile", file(file).with(Map.of()), Map.of());
  }

  @Override
  public void purge(String directory) throws IOException {
    change("operations/purge", directory(directory).with(Map.of()), Map.of());
  }

  @Override
  public void removeEmpty(String directory, boolean isRecursive) throws IOException {
    change(
        isRecursive ? "operations/rmdirs" : "operations/rmdir",
        directory(directory).with(Map.of()),
        Map.of());
  }

  /** Returns false if the file or directory does not exist. */
  private boolean change(String method, Map<String, ?> parameters, Map<String, ?> options)
      throws IOException {
    try (var response = post(method, parameters, options)) {
      if (response.status() == RcloneControl.NOT_FOUND) {
        return false;
      }
      response.requireSuccess().json();
      return true;
    }
  }

  private RcloneControl.Response post(
      String method, Map<String, ?> parameters, Map<String, ?> options) throws IOException {
    Map<String, Object> config = new HashMap<>(options);
    config.put("Checkers", checkers);
    Map<String, Object> all = new HashMap<>(parameters);
    all.putAll(Map.of("_group", group, "_config", config));
    return control.post(method, all);
  }

  /** They omit {@link #readBytes}. */
  JsonNode statistics() throws IOException {
    return control.call("core/stats", Map.of("group", group));
  }

  long readBytes() {
    return readBytes.get();
  }

  boolean hasCopied() {
    return hasCopied;
  }

  /** Whether there were listings, and each found its directory. */
  boolean hasListedAll() {
    return hasListed && !hasMissed;
  }

  /** Whether rclone itself works through many files. */
  boolean isBulk() {
    return isBulk;
  }
}
