package io.intarsia.mirror;

import io.intarsia.bytes.Programs;
import io.intarsia.bytes.RateLimit;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.Json;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.Threads;
import io.intarsia.mirror.read.ArchivedException;
import io.intarsia.mirror.read.MirrorSource;
import io.intarsia.store.StoreFile;
import io.intarsia.store.error.UnreadableException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads ranges of a remote's files through one {@code rclone serve restic --stdio}. That server is
 * reachable only through its pipes, and exits when they close. It does not say why a request has
 * failed, so ordinary rclone commands find that out.
 */
public final class RcloneReader implements MirrorSource {
  /** Stands for the user's path, whose parameters must not appear on command lines. */
  private static final String ALIAS = "intarsiamirror:";

  private static final List<String> SERVE =
      List.of("serve", "restic", "--stdio", "--append-only", "--stats=0", ALIAS);

  private static final Pattern ENTRY = Pattern.compile("([^;]*);(\\d{1,18});(.+)");
  private static final int MAX_LISTING_BYTES = 128 << 20;

  private final Rclone rclone;
  private final Remote named;
  private final Remote remote;
  private final FutureTask<Backend> backend;
  private @Nullable Semaphore permits;
  private @Nullable Http2Pipe server;
  private boolean isClosed;

  /** Takes a path in rclone's syntax, such as {@code s3:bucket/images}. */
  public RcloneReader(Rclone user, String path) throws IOException {
    Map<String, String> variables = new HashMap<>(user.variables());
    variables.put("RCLONE_CONFIG_INTARSIAMIRROR_TYPE", "alias");
    variables.put("RCLONE_CONFIG_INTARSIAMIRROR_REMOTE", path);
    variables.putIfAbsent("RCLONE_LOW_LEVEL_RETRIES", "3"); // the caller retries, and says so
    this.rclone = new Rclone(variables, user.stall());
    this.named = new Remote(user, path, RateLimit.NONE);
    this.remote = new Remote(rclone, ALIAS, RateLimit.NONE);
    this.backend = new FutureTask<>(remote::backend);
    // Both connect while the caller lists the mirror.
    Threads.ahead("rclone", backend);
    server();
  }

  private synchronized Http2Pipe server() throws IOException {
    if (isClosed) {
      throw new ClosedChannelException();
    }
    if (server == null || !server.isOpen()) {
      server =
          new Http2Pipe(
              Programs.start(rclone.process(SERVE).redirectError(ProcessBuilder.Redirect.DISCARD)));
    }
    return server;
  }

  @Override
  public Map<String, Listed> listMetadata() throws IOException {
    List<String> words =
        new ArrayList<>(
            List.of(
                "lsf",
                "--recursive",
                "--files-only",
                "--format=tsp",
                "--use-server-modtime",
                "--fast-list=false"));
    DATA_FOLDERS.forEach(folder -> words.add("--filter=- /" + folder + "**"));
    StoreFile.mirroredFolders().forEach(folder -> words.add("--filter=+ /" + folder + "**"));
    words.addAll(List.of("--filter=- /*/", ALIAS));
    Rclone.Outcome outcome = rclone.run(words, Progress.none());
    Map<String, Listed> files = new HashMap<>();
    if (outcome.status() != Rclone.DIRECTORY_NOT_FOUND) {
      if (outcome.error() != null) {
        throw failure(outcome, "list", "");
      }
      for (String line : outcome.lines()) {
        Matcher entry = ENTRY.matcher(line);
        if (entry.matches()) {
          files.put(
              entry.group(3),
              new Listed(Long.parseLong(entry.group(2)), entry.group(1).replaceAll("\\D", "")));
        }
      }
    }
    return files;
  }

  @Override
  public Map<String, Long> list(String folder) throws IOException {
    byte[] json;
    try {
      json =
          get(
              folder,
              "accept",
              "application/vnd.x.restic.rest.v2",
              MAX_LISTING_BYTES,
              rclone.stall());
    } catch (IOException e) {
      throw new IOException("cannot list %s in %s: %s".formatted(folder, named, e.getMessage()), e);
    }
    Map<String, Long> sizes = new HashMap<>();
    for (Json file : Json.parse(new String(json, StandardCharsets.UTF_8)).elements()) {
      if (file.text("size").matches("\\d{1,18}")) {
        sizes.put(file.text("name"), Long.parseLong(file.text("size")));
      }
    }
    return sizes;
  }

  @Override
  public byte[] read(String file, long position, int length) throws IOException {
    return get(
        file, "range", "bytes=" + position + "-" + (position + length - 1), length, readStall());
  }

  @Override
  public byte[] readAll(String file, int size) throws IOException {
    return get(file, "accept", "*/*", size, readStall());
  }

  /** A guest is waiting, and a new connection is cheap. */
  private Duration readStall() {
    return rclone.stall().dividedBy(4);
  }

  private byte[] get(String path, String header, String value, int maxBytes, Duration stall)
      throws IOException {
    Semaphore limit = permits();
    try {
      limit.acquire();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for rclone");
    }
    try {
      return server().get("/" + path, header, value, maxBytes, stall);
    } finally {
      limit.release();
    }
  }

  private synchronized Semaphore permits() {
    if (permits == null) {
      permits = new Semaphore(transfers(), true);
    }
    return permits;
  }

  /** Servers other than object stores often limit connections. */
  @Override
  public int transfers() {
    String limit = rclone.environment().getOrDefault("RCLONE_TRANSFERS", "");
    if (limit.matches("[1-9]\\d{0,5}")) {
      return Math.min(Integer.parseInt(limit), 64);
    }
    try {
      return Threads.await(backend).isBucket() ? 32 : 4;
    } catch (IOException e) {
      return 4;
    }
  }

  @Override
  public void explainFailure(String file, long position, int length) throws IOException {
    Rclone.Outcome failure = cat(file, position, length);
    if (failure.error() == null) {
      reconnect();
      return;
    }
    if (!failure.wasStopped()) {
      // The storage must deliver before and after a failure, or that may have been an outage.
      if (delivers(file, position, length)
          && cat(file, position, length).error() != null
          && delivers(file, position, length)) {
        throw new UnreadableException(file, new IOException(Remote.redacted(failure.error())));
      }
      if (isArchived(file)) {
        throw new ArchivedException(toString(), file);
      }
    }
    String hint =
        remote.backend().isBucket()
            ? "; if packs/ and heal/ are in an archive storage class, thaw them"
            : "";
    throw failure(failure, "read " + file + " from", hint);
  }

  /** Through crypt, the class may be available only as metadata. */
  private boolean isArchived(String file) throws IOException {
    int slash = file.lastIndexOf('/') + 1;
    if (remote.child(file.substring(0, slash)).archived(1).contains(file.substring(slash))) {
      return true;
    }
    Rclone.Outcome stat =
        rclone.run(List.of("lsjson", "--stat", "--metadata", ALIAS + file), Progress.none());
    return stat.error() == null
        && Json.parse(String.join("\n", stat.lines()))
            .text("Metadata/tier")
            .matches("GLACIER|DEEP_ARCHIVE");
  }

  private LibraryException failure(Rclone.Outcome outcome, String action, String hint) {
    String reason = Remote.redacted(String.valueOf(outcome.error())).replace(ALIAS, toString());
    return new LibraryException("cannot %s %s: %s%s".formatted(action, this, reason, hint));
  }

  /** Whether a similar read works. {@link FailedReads} does the same with whole files. */
  private boolean delivers(String file, long position, int length) throws IOException {
    if (remote.backend().isLayered()
        && cat(file, position, length, "--crypt-no-data-encryption").error() == null) {
      return true;
    }
    if (remote.backend().isBucket()) {
      return false; // it has no bad sectors
    }
    // A provider at its cap may still serve small files.
    return StoreFile.PACK.matches(file)
        ? cat(file, position == 0 ? -1 : 0, 1).error() == null
        : cat(Layout.HEADERS.get(file.equals(Layout.HEADERS.getFirst()) ? 1 : 0), 0, 1).error()
            == null;
  }

  private Rclone.Outcome cat(String file, long position, int length, String... options)
      throws IOException {
    List<String> words =
        new ArrayList<>(List.of("cat", "--discard", "--offset=" + position, "--count=" + length));
    words.addAll(List.of(options));
    words.addAll(List.of("--include=/" + file, ALIAS));
    return rclone.run(words, Progress.none());
  }

  @Override
  public synchronized void reconnect() {
    if (server != null) {
      server.close();
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    backend.cancel(true);
    reconnect();
  }

  @Override
  public String toString() {
    return named.toString();
  }
}
