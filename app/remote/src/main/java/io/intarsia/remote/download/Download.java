package io.intarsia.remote.download;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Downloads one file into a directory, and resumes whatever an earlier attempt left there. */
final class Download {
  private static final int RANGE_NOT_SATISFIABLE = 416;

  /** Beyond this many fresh starts, only a new furthest offset counts as progress. */
  private static final int MAX_STARTS = 5;

  /**
   * Describes the whole file of which a part has been received.
   *
   * @param validator the value for If-Range; empty if the server sent no strong validator
   * @param length -1 if unknown
   * @param checksum the expected one, or empty
   * @param modified the Last-Modified header in seconds since 1970, or 0
   */
  private record State(
      String revision, String validator, long length, String checksum, long modified) {
    static final State NONE = new State("", "", -1, "", 0);

    static State read(Path file) throws IOException {
      List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
      try {
        long length = Long.parseLong(lines.get(2));
        return new State(
            lines.get(0), lines.get(1), length, lines.get(3), Long.parseLong(lines.get(4)));
      } catch (IndexOutOfBoundsException | NumberFormatException e) {
        return NONE;
      }
    }

    void write(Path file) throws IOException {
      Files.write(file, List.of(revision, validator, "" + length, checksum, "" + modified));
    }
  }

  private final WebClient client;
  private final WebAddress address;
  private final Progress progress;
  private final Path file;
  private final Path stateFile;

  private State state = State.NONE;
  private String checksum = "";
  private IoAction beforeReplacing = () -> {};

  /** The server that sent the latest bytes, if a redirect led there. */
  private @Nullable WebAddress mirror;

  private int starts;
  private boolean wasRedirected;
  private boolean isFromOneSource;
  private boolean hasChangeMarker;
  private boolean isLengthKnown = true;
  private String caveat = "";

  Download(WebClient client, WebAddress address, Path directory, Progress progress) {
    this.client = client;
    this.address = address;
    this.progress = progress;
    String name = address.fileName();
    // alone in its directory, because an image may refer to the files next to it
    this.file =
        directory.resolve("file").resolve(name.matches("\\w[\\w.+-]{0,200}") ? name : "image");
    this.stateFile = directory.resolve("state");
  }

  Path file() {
    return file;
  }

  /** Identifies what the server sent. */
  String revision() {
    return state.revision;
  }

  /** Whether an equal {@link #revision} means that the server has the same, complete file. */
  boolean revealsChanges() {
    return (hasChangeMarker || !state.validator.isEmpty()) && isLengthKnown;
  }

  /** The file's modification time in seconds since 1970, or 0. */
  long modified() {
    return state.modified;
  }

  /** Whether all bytes came from one server, and none from an earlier command. */
  boolean isFromOneSource() {
    return isFromOneSource;
  }

  boolean wasRedirected() {
    return wasRedirected;
  }

  /** Why the file may differ from the one that was published; usually empty. */
  String caveat() {
    return caveat;
  }

  /** Makes the next run start over. The file stays until then. */
  void distrust() throws IOException {
    Files.deleteIfExists(stateFile);
  }

  void discard() throws IOException {
    distrust();
    Files.deleteIfExists(file);
  }

  /**
   * Returns false, without downloading, if the server has a revision that is not wanted.
   *
   * @param expected what the caller will verify; it allows resuming from any mirror
   */
  boolean run(@Nullable Checksum expected, Predicate<String> isUnwanted) throws IOException {
    Files.createDirectories(file.getParent());
    checksum = expected == null ? "" : expected.hex();
    mirror = null;
    starts = 0;
    long furthest = 0;
    Backoff backoff = new Backoff(client);
    while (true) {
      long before = size();
      int startsBefore = starts;
      try {
        return resume() || start(isUnwanted);
      } catch (RetryableException e) {
        boolean isFresh = starts > startsBefore;
        if (isFresh ? size() > furthest : size() > before && starts <= MAX_STARTS) {
          backoff = new Backoff(client);
        }
        furthest = Math.max(furthest, size());
        await(backoff, e);
      }
    }
  }

  /**
   * Downloads the file, unless the server confirms that an earlier run left a current copy.
   *
   * @param beforeReplacing runs before that copy is deleted
   */
  void update(IoAction beforeReplacing) throws IOException {
    this.beforeReplacing = beforeReplacing;
    State saved = State.read(stateFile);
    boolean isComplete = !saved.validator.isEmpty() && size() > 0 && size() == saved.length;
    run(null, revision -> isComplete && starts == 0 && revision.equals(saved.revision));
  }

  private void await(Backoff backoff, RetryableException failure) throws IOException {
    try {
      backoff.await(failure);
    } catch (LibraryException e) {
      throw isResumable(State.read(stateFile))
          ? new LibraryException(e.getMessage() + "; run the command again to resume", e)
          : e;
    }
  }

  private long size() throws IOException {
    return Files.exists(file) ? Files.size(file) : 0;
  }

  private Response get(WebAddress from, Map<String, String> headers) throws IOException {
    Response response = client.get(from, headers, !checksum.isEmpty());
    wasRedirected |= response.isRedirected();
    return response;
  }

  private boolean start(Predicate<String> isUnwanted) throws IOException {
    try (Response response = get(address, Map.of())) {
      response.requireOk();
      long length = response.length();
      String revision = response.revision(length);
      if (isUnwanted.test(revision)) {
        return false;
      }
      beforeReplacing.run();
      discard();
      starts++;
      String marker = response.changeMarker();
      hasChangeMarker = !marker.isEmpty();
      state = new State(revision, response.validator(), length, checksum, response.modified());
      state.write(stateFile);
      isFromOneSource = true;
      // The encoding is not undone, because servers also use it to label .gz files.
      String encoding = response.header("Content-Encoding");
      caveat =
          encoding.isEmpty() ? "" : "the server sent the file with Content-Encoding: " + encoding;
      receive(response, 0);
      boolean isChunked = response.header("Transfer-Encoding").equalsIgnoreCase("chunked");
      isLengthKnown = length >= 0 || isChunked || confirmLength(marker);
      if (!isLengthKnown) {
        caveat = "the file may be incomplete, because the server does not report its length";
      }
      return true;
    }
  }

  /** Asks for the length of a body that ended with its connection; false if it stays unknown. */
  private boolean confirmLength(String changeMarker) throws IOException {
    try (Response probe = get(address, Map.of("Range", "bytes=0-0"))) {
      String name = probe.status() == HttpURLConnection.HTTP_OK ? "Length" : "Range";
      String length = probe.header("Content-" + name).replaceFirst(".*/", "");
      boolean isKnown =
          probe.status() / 100 == 2
              && length.matches("\\d+")
              && probe.changeMarker().equals(changeMarker);
      if (isKnown && !length.equals(Long.toString(size()))) {
        throw RetryableException.outage(address, "received " + size() + " of " + length + " bytes");
      }
      return isKnown;
    }
  }

  private boolean isResumable(State saved) throws IOException {
    return size() > 0
        && size() <= saved.length
        && (hasSameChecksum(saved) || !saved.validator.isEmpty());
  }

  private boolean hasSameChecksum(State saved) {
    return !checksum.isEmpty() && checksum.equals(saved.checksum);
  }

  /**
   * Returns false if the download must start over. A redirector may choose another mirror each
   * time, so the latest mirror is asked first, for as long as it sends data.
   */
  private boolean resume() throws IOException {
    State saved = State.read(stateFile);
    WebAddress latest = mirror;
    mirror = null;
    if (!isResumable(saved)) {
      return false;
    }
    if (hasSameChecksum(saved) && size() == saved.length) {
      state = saved;
      return true;
    }
    if (latest != null) {
      try {
        if (resume(latest, saved)) {
          return true;
        }
      } catch (RetryableException e) {
        throw e;
      } catch (LibraryException e) {
        DebugLog.ignored("cannot resume the download", e);
        // The mirror's link may have expired.
      }
    }
    return resume(address, saved);
  }

  private boolean resume(WebAddress from, State saved) throws IOException {
    long size = size();
    long offset = Math.min(size, saved.length - 1); // even a complete file must still be current
    String range = "bytes=" + offset + "-";
    boolean isAnyMirrorGood = hasSameChecksum(saved);
    try (Response response =
        get(
            from,
            isAnyMirrorGood
                ? Map.of("Range", range)
                : Map.of("Range", range, "If-Range", saved.validator))) {
      if (response.status() != HttpURLConnection.HTTP_PARTIAL) {
        if (response.status() != RANGE_NOT_SATISFIABLE) {
          response.requireOk();
        }
        return false;
      }
      // Some servers ignore If-Range, and a redirect may now lead to another file.
      boolean isSame = response.revision(saved.length).equals(saved.revision);
      if (!response.header("Content-Range").matches("bytes " + offset + "-\\d+/" + saved.length)
          || !(isSame || isAnyMirrorGood)) {
        return false;
      }
      state = saved;
      isFromOneSource &= isSame;
      if (size != saved.length) {
        receive(response, size);
      }
      return true;
    }
  }

  private void receive(Response response, long offset) throws IOException {
    long length = state.length;
    progress.begin(
        (offset > 0 ? "resuming " : "downloading ") + file.getFileName(),
        length < 0 ? -1 : length - offset);
    try (OutputStream out =
        Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      InputStream in = response.connection().getInputStream();
      byte[] buffer = new byte[256 << 10];
      for (int count = read(response, in, buffer); count >= 0; count = read(response, in, buffer)) {
        write(out, buffer, count);
        mirror = response.address().uri().equals(address.uri()) ? null : response.address();
        progress.advance(count);
      }
    } finally {
      progress.end();
    }
    if (length >= 0 && size() != length) {
      throw RetryableException.outage(
          response.address(),
          "the connection was closed after " + size() + " of " + length + " bytes");
    }
  }

  private static int read(Response response, InputStream in, byte[] buffer)
      throws RetryableException {
    try {
      return in.read(buffer);
    } catch (IOException e) {
      throw response.broken(e);
    }
  }

  private void write(OutputStream out, byte[] buffer, int count) throws IOException {
    try {
      out.write(buffer, 0, count);
    } catch (IOException e) {
      throw new IOException(
          "cannot write %s: %s; to download elsewhere, set XDG_CACHE_HOME"
              .formatted(file, e.getMessage()),
          e);
    }
  }
}
