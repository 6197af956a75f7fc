package io.intarsia.mirror;

import io.intarsia.bytes.work.RateLimit;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.Json;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.Threads;
import io.intarsia.mirror.read.ArchivedException;
import io.intarsia.mirror.read.MirrorSource;
import io.intarsia.mirror.read.StalledException;
import io.intarsia.mirror.read.UnknownRemoteException;
import io.intarsia.store.StoreFile;
import io.intarsia.store.error.UnreadableException;
import io.intarsia.store.record.Checkpoint;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reads ranges of a remote's files through an {@link RcloneServer}. That does not say why a request
 * has failed, so ordinary rclone commands find that out. A {@link StallWatch} runs every request.
 */
public final class RcloneReader implements MirrorSource {
  private static final String ALIAS = Rclone.ALIAS;
  private static final String NO_RETRIES = "--low-level-retries=1";
  private static final Pattern ENTRY = Pattern.compile("([^;]*);(\\d{1,18});(.+)");
  private static final int MAX_LISTING_BYTES = 128 << 20;
  private static final int CRYPT_BLOCK_BYTES = 64 << 10;

  private final Rclone rclone;
  private final Remote named;
  private final StallWatch watch;
  private final RcloneServer server;
  private @Nullable Backend backend;
  private @Nullable Semaphore permits;

  /** How long a read may be silent. It grows, in case the provider is just that slow. */
  private volatile Duration readStall;

  /** Takes a path in rclone's syntax, such as {@code s3:bucket/images}. */
  public RcloneReader(Rclone user, String path, Consumer<String> warnings) throws IOException {
    Map<String, String> variables = user.withAlias(path).variables();
    variables.putIfAbsent("RCLONE_LOW_LEVEL_RETRIES", "3"); // the caller retries, and says so
    this.rclone = new Rclone(variables, user.stall());
    this.named = new Remote(user, path, RateLimit.NONE);
    this.readStall = user.stall().dividedBy(4);
    this.watch = new StallWatch(named.toString(), Duration.ofSeconds(1), user.stall(), warnings);
    // Both connect while the caller lists the mirror.
    this.server = new RcloneServer(rclone, ALIAS);
    Threads.ahead("rclone", new FutureTask<>(this::backend));
  }

  private synchronized Backend backend() throws IOException {
    if (backend == null) {
      backend = watched(this::describeBackend);
    }
    return backend;
  }

  private Backend describeBackend(Progress progress) throws IOException {
    Rclone.Outcome outcome = rclone.run(List.of("backend", "features", ALIAS), progress);
    if (outcome.error() != null) {
      throw new LibraryException(describe(outcome, "open"));
    }
    return Backend.of(Json.parse(String.join("\n", outcome.lines())));
  }

  /** A command must log in first, and is silent while it lists a large directory. */
  private <T> T watched(StallWatch.Request<T> command) throws IOException {
    return watch.run(rclone.stall().dividedBy(2), rclone.stall(), command);
  }

  private Rclone.Outcome run(List<String> words) throws IOException {
    return watched(progress -> rclone.run(words, progress));
  }

  @Override
  public Map<String, Listed> listMetadata() throws IOException {
    List<String> words = new ArrayList<>(List.of("--filter=- /" + RecordFile.PREFIX + "**"));
    DATA_FOLDERS.forEach(folder -> words.add("--filter=- /" + folder + "**"));
    StoreFile.mirroredFolders().forEach(folder -> words.add("--filter=+ /" + folder + "**"));
    words.addAll(List.of("--filter=+ /" + Checkpoint.FOLDER + "**", "--filter=- /*/"));
    return listWithTimes(words);
  }

  @Override
  public Map<String, Listed> listRecords() throws IOException {
    return listWithTimes(List.of("--filter=+ /" + RecordFile.PREFIX + "**", "--filter=- **"));
  }

  @Override
  public Map<String, Long> lookUp(List<String> files) throws IOException {
    Map<String, Long> sizes = new HashMap<>();
    Path list = Files.createTempFile("intarsia-mirror-", ".txt");
    try {
      listWithTimes(List.of("--no-traverse", "--files-from-raw=" + Files.write(list, files)))
          .forEach((file, listed) -> sizes.put(file, listed.size()));
    } finally {
      Files.delete(list);
    }
    return sizes;
  }

  private Map<String, Listed> listWithTimes(List<String> filters) throws IOException {
    List<String> words =
        new ArrayList<>(
            List.of(
                "lsf",
                "--recursive",
                "--files-only",
                "--format=tsp",
                "--use-server-modtime",
                "--fast-list=false"));
    words.addAll(filters);
    words.add(ALIAS);
    Map<String, Listed> files = new HashMap<>();
    for (String line : watched(progress -> listed(rclone.run(words, progress)))) {
      Matcher entry = ENTRY.matcher(line);
      if (entry.matches()) {
        files.put(
            entry.group(3),
            new Listed(Long.parseLong(entry.group(2)), entry.group(1).replaceAll("\\D", "")));
      }
    }
    return files;
  }

  private List<String> listed(Rclone.Outcome outcome) throws IOException {
    if (outcome.error() == null) {
      return outcome.lines();
    }
    if (outcome.status() == Rclone.DIRECTORY_NOT_FOUND && outcome.lines().isEmpty()) {
      return List.of();
    }
    String reason = describe(outcome, "list");
    throw isDefined() ? new LibraryException(reason) : new UnknownRemoteException(reason);
  }

  /** rclone's exit status is the same for an unknown remote and for an unreachable one. */
  private boolean isDefined() throws IOException {
    String name = named.path().split("[,:]", 2)[0];
    return name.isEmpty()
        || rclone
            .variables()
            .containsKey("RCLONE_CONFIG_" + name.toUpperCase(Locale.ROOT) + "_TYPE")
        || rclone.run(List.of("listremotes"), Progress.none()).lines().stream()
            .anyMatch(line -> line.startsWith(name + ":"));
  }

  @Override
  public Map<String, Long> list(String folder) throws IOException {
    byte[] json;
    try {
      String type = "application/vnd.x.restic.rest.v2";
      json = get(server.get(folder, "accept", type, MAX_LISTING_BYTES), rclone.stall());
    } catch (StalledException e) {
      throw e;
    } catch (IOException e) {
      throw new IOException("cannot list %s in %s: %s".formatted(folder, named, e.getMessage()), e);
    }
    Map<String, Long> sizes = new HashMap<>();
    for (JsonNode file : Json.parse(new String(json, StandardCharsets.UTF_8))) {
      if (file.path("size").asLong(-1) >= 0) {
        sizes.put(file.path("name").asString(""), file.path("size").asLong());
      }
    }
    return sizes;
  }

  @Override
  public byte[] read(String file, long position, int length) throws IOException {
    return read(server, file, position, length);
  }

  private byte[] read(RcloneServer from, String file, long position, int length)
      throws IOException {
    String range = "bytes=" + position + "-" + (position + length - 1);
    return get(from.get(file, "range", range, length), readStall);
  }

  @Override
  public byte[] readAll(String file, int size) throws IOException {
    return get(server.get(file, "accept", "*/*", size), readStall);
  }

  private byte[] get(StallWatch.Request<byte[]> request, Duration stall) throws IOException {
    Semaphore limit = permits();
    Waits.await("rclone", limit::acquire);
    try {
      return watch.run(stall, stall, request);
    } catch (StalledException e) {
      readStall = Collections.min(List.of(stall.multipliedBy(2), rclone.stall()));
      reconnect();
      throw e;
    } finally {
      limit.release();
    }
  }

  private synchronized Semaphore permits() throws IOException {
    if (permits == null) {
      permits = new Semaphore(transfers(), true);
    }
    return permits;
  }

  /** Servers other than object stores often limit connections. */
  @Override
  public int transfers() throws IOException {
    String limit = rclone.environment().getOrDefault("RCLONE_TRANSFERS", "");
    if (limit.matches("[1-9]\\d{0,5}")) {
      return Math.min(Integer.parseInt(limit), 64);
    }
    return backend().isBucket() ? 32 : 4;
  }

  @Override
  public void explainFailure(Range range, List<Range> similar) throws IOException {
    String file = range.file();
    reconnect();
    Rclone.Outcome failure =
        run(
            List.of(
                "cat",
                "--discard",
                "--offset=" + range.position(),
                "--count=" + range.length(),
                "--include=/" + file,
                ALIAS));
    if (failure.error() == null) {
      return;
    }
    if (!failure.wasStopped()) {
      if (isDamaged(range, similar)) {
        throw new UnreadableException(file, new IOException(Remote.redacted(failure.error())));
      }
      if (watched(_ -> isArchived(file))) {
        throw new ArchivedException(toString(), file);
      }
    }
    String hint =
        backend().isBucket()
            ? "; if packs/ and heal/ are in an archive storage class, thaw them"
            : "";
    throw new LibraryException(describe(failure, "read " + file + " from") + hint);
  }

  private boolean isDamaged(Range range, List<Range> similar) throws IOException {
    // An object store has no bad sectors.
    List<Range> controls = backend().isBucket() ? List.of() : similar;
    if (controls.isEmpty() && !backend().isLayered()) {
      return false;
    }
    try (RcloneServer probes = new RcloneServer(rclone, NO_RETRIES, ALIAS)) {
      DamageProof.Read suspect = () -> delivers(probes, range);
      for (Range control : controls) {
        if (DamageProof.holds(suspect, () -> delivers(probes, control))) {
          return true;
        }
      }
      return backend().isLayered() && isRejectedByCrypt(range, suspect);
    }
  }

  private boolean isRejectedByCrypt(Range range, DamageProof.Read suspect) throws IOException {
    // The control read must not be smaller than the whole blocks that crypt downloads.
    long from = Math.max(0, range.position() - CRYPT_BLOCK_BYTES);
    long to = Math.min(range.fileSize(), range.position() + range.length() + CRYPT_BLOCK_BYTES);
    Range blocks = new Range(range.file(), range.fileSize(), from, (int) (to - from));
    try (RcloneServer raw =
        new RcloneServer(rclone, NO_RETRIES, "--crypt-no-data-encryption", ALIAS)) {
      return DamageProof.holds(suspect, () -> delivers(raw, blocks));
    }
  }

  /** Throws if there is no response, since that proves nothing. */
  private boolean delivers(RcloneServer from, Range range) throws IOException {
    try {
      return read(from, range.file(), range.position(), range.length()).length == range.length();
    } catch (StalledException | InterruptedIOException | ClosedChannelException e) {
      throw e;
    } catch (IOException e) {
      return false;
    }
  }

  /** Through crypt, the class may be available only as metadata. */
  private boolean isArchived(String file) throws IOException {
    int slash = file.lastIndexOf('/') + 1;
    Remote folder = new Remote(rclone, named.at(file.substring(0, slash)), RateLimit.NONE);
    try {
      if (folder.archived(1).contains(file.substring(slash))) {
        return true;
      }
    } finally {
      folder.disconnect();
    }
    Rclone.Outcome stat =
        rclone.run(List.of("lsjson", "--stat", "--metadata", ALIAS + file), Progress.none());
    return stat.error() == null
        && Json.parse(String.join("\n", stat.lines()))
            .at("/Metadata/tier")
            .asString("")
            .matches("GLACIER|DEEP_ARCHIVE");
  }

  private String describe(Rclone.Outcome failure, String action) {
    String reason = Remote.redacted(String.valueOf(failure.error())).replace(ALIAS, toString());
    return "cannot %s %s: %s".formatted(action, this, reason);
  }

  @Override
  public void reconnect() {
    server.reconnect();
  }

  @Override
  public void close() {
    watch.close();
    server.close();
  }

  @Override
  public String toString() {
    return named.toString();
  }
}
