package io.intarsia.remote.download;

import io.intarsia.library.progress.Progress;
import io.intarsia.remote.client.OutwardConnections;
import io.intarsia.remote.download.Response.BrokenException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Downloads one file into a directory, and resumes whatever an earlier attempt left there. */
final class Download {
  private static final int MAX_RETRIES = 4;
  private static final long FIRST_WAIT_MILLIS = 250;
  private static final int RANGE_NOT_SATISFIABLE = 416;

  private final OutwardConnections network;
  private final WebAddress address;
  private final Progress progress;
  private final Path file;

  /** Three lines about the file: its {@link #revision}, the value for If-Range, and its length. */
  private final Path state;

  private String revision = "";
  private boolean wasAnswered;
  private boolean wasResumed;
  private String caveat = "";

  Download(OutwardConnections network, WebAddress address, Path directory, Progress progress) {
    this.network = network;
    this.address = address;
    this.progress = progress;
    String name = address.fileName();
    // alone in its directory, because an image may refer to the files next to it
    this.file =
        directory.resolve("file").resolve(name.matches("\\w[\\w.+-]{0,200}") ? name : "image");
    this.state = directory.resolve("state");
  }

  Path file() {
    return file;
  }

  /** Identifies what the server sent; empty if the server does not reveal changes. */
  String revision() {
    return revision;
  }

  boolean wasResumed() {
    return wasResumed;
  }

  /** Why the file may differ from the one that was published; usually empty. */
  String caveat() {
    return caveat;
  }

  void discard() throws IOException {
    Files.deleteIfExists(state);
    Files.deleteIfExists(file);
  }

  /** Returns false, without downloading, if the server still has the {@code known} revision. */
  boolean run(@Nullable String known) throws IOException {
    Files.createDirectories(file.getParent());
    long furthest = size();
    int retries = 0;
    while (true) {
      try {
        return attempt(known);
      } catch (BrokenException e) {
        if (size() > furthest) {
          furthest = size();
          retries = 0;
        }
        if (!wasAnswered || retries == MAX_RETRIES) {
          throw e;
        }
        pause(FIRST_WAIT_MILLIS << retries++);
      }
    }
  }

  private long size() throws IOException {
    return Files.exists(file) ? Files.size(file) : 0;
  }

  private boolean attempt(@Nullable String known) throws IOException {
    List<String> saved = Files.exists(state) ? Files.readAllLines(state) : List.of();
    if (saved.size() == 3
        && saved.get(2).matches("[1-9]\\d{0,17}")
        && size() > 0
        && resume(saved.get(0), saved.get(1), Long.parseLong(saved.get(2)))) {
      return true;
    }
    try (Response response = Response.get(network, address, Map.of())) {
      wasAnswered = true;
      response.requireOk();
      long length = response.connection().getContentLengthLong();
      revision = revision(response, length);
      if (!revision.isEmpty() && revision.equals(known)) {
        return false;
      }
      discard();
      if (!revision.isEmpty()) {
        Files.write(state, List.of(revision, validator(response), Long.toString(length)));
      }
      receive(response, 0, length);
      // The encoding is not undone, because servers also use it to label .gz files.
      String encoding = response.header("Content-Encoding");
      caveat =
          encoding.isEmpty() ? "" : "the server sent the file with Content-Encoding: " + encoding;
      boolean isChunked = response.header("Transfer-Encoding").equalsIgnoreCase("chunked");
      if (length < 0 && !isChunked && !confirmLength(validator(response))) {
        caveat = "the file may be incomplete, because the server does not report its length";
        revision = "";
      }
      return true;
    }
  }

  /** Asks for the length of a body that ended with its connection; false if it stays unknown. */
  private boolean confirmLength(String validator) throws IOException {
    try (Response probe = Response.get(network, address, Map.of("Range", "bytes=0-0"))) {
      String name = probe.status() == HttpURLConnection.HTTP_OK ? "Length" : "Range";
      String length = probe.header("Content-" + name).replaceFirst(".*/", "");
      boolean isKnown = length.matches("\\d+") && validator(probe).equals(validator);
      if (isKnown && !length.equals(Long.toString(size()))) {
        throw new BrokenException(address, "received " + size() + " of " + length + " bytes");
      }
      return isKnown;
    }
  }

  /** Returns false if the download must start over. */
  private boolean resume(String begun, String validator, long length) throws IOException {
    long size = size();
    long offset = Math.min(size, length - 1); // even a complete file must still be current
    Map<String, String> range = Map.of("Range", "bytes=" + offset + "-", "If-Range", validator);
    try (Response response = Response.get(network, address, range)) {
      wasAnswered = true;
      if (response.status() != HttpURLConnection.HTTP_PARTIAL) {
        if (response.status() != RANGE_NOT_SATISFIABLE) {
          response.requireOk();
        }
        return false;
      }
      // Some servers ignore If-Range, and a redirect may now lead to another file.
      if (!response.header("Content-Range").matches("bytes " + offset + "-\\d+/" + length)
          || !revision(response, length).equals(begun)) {
        return false;
      }
      revision = begun;
      wasResumed = true;
      if (size != length) {
        receive(response, size, length);
      }
      return true;
    }
  }

  /** If-Range does not allow a weak ETag. */
  private static String validator(Response response) {
    String tag = response.header("ETag");
    return tag.isEmpty() || tag.startsWith("W/") ? response.header("Last-Modified") : tag;
  }

  private static String revision(Response response, long length) {
    String validator = validator(response);
    return validator.isEmpty()
        ? ""
        : Checksum.ofText(response.address().withoutQuery() + " " + validator + " " + length)
            .substring(0, 32);
  }

  private void receive(Response response, long offset, long length) throws IOException {
    progress.begin(
        (offset > 0 ? "resuming " : "downloading ") + file.getFileName(),
        length < 0 ? -1 : length - offset);
    try (OutputStream out =
        Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      InputStream in = response.connection().getInputStream();
      byte[] buffer = new byte[256 << 10];
      for (int count = read(in, buffer); count >= 0; count = read(in, buffer)) {
        try {
          out.write(buffer, 0, count);
        } catch (IOException e) {
          throw new IOException(
              "cannot write "
                  + file
                  + ": "
                  + e.getMessage()
                  + "; to download elsewhere, set XDG_CACHE_HOME",
              e);
        }
        progress.advance(count);
      }
    } finally {
      progress.end();
    }
    if (length >= 0 && size() != length) {
      throw cutOff("the connection was closed after " + size() + " of " + length + " bytes");
    }
  }

  private int read(InputStream in, byte[] buffer) throws BrokenException {
    try {
      return in.read(buffer);
    } catch (IOException e) {
      throw cutOff(String.valueOf(e.getMessage()));
    }
  }

  private BrokenException cutOff(String reason) {
    return new BrokenException(
        address, reason + (revision.isEmpty() ? "" : "; run the command again to resume"));
  }

  private static void pause(long millis) throws InterruptedIOException {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }
}
