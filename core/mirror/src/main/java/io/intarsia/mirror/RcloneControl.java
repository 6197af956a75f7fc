package io.intarsia.mirror;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.process.ProgramOutput;
import io.intarsia.bytes.process.Programs;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.Json;
import io.intarsia.library.workspace.Threads;
import io.intarsia.mirror.RemoteSession.StoppedException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.URLEncoder;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * An rclone process, and a client of its <a href="https://rclone.org/rc/">remote control API</a>.
 * Thread-safe; an interrupt ends any call.
 *
 * <p>Like an {@link RcloneServer}, and unlike {@code rclone rcd}, the process exits when its pipes
 * close, so it cannot outlive this one. Its API is on a loopback port, because rclone 1.60 offers
 * nothing else, and needs a password that is only in its environment.
 */
final class RcloneControl implements AutoCloseable {
  static final int NOT_FOUND = 404;

  private static final List<String> WORDS =
      List.of(
          "serve",
          "restic",
          "--stdio",
          "--stats=0",
          "--rc",
          "--rc-addr=127.0.0.1:0",
          "--rc-serve",
          "--rc-server-read-timeout=10000h",
          "--rc-server-write-timeout=10000h",
          "--rc-job-expire-duration=1s",
          "--rc-job-expire-interval=1s",
          "--fs-cache-expire-duration=10000h",
          ":memory:");
  private static final Pattern ADDRESS = Pattern.compile("http://127\\.0\\.0\\.1:(\\d{1,5})/");
  private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] (\\d{3})");
  private static final Pattern LENGTH = Pattern.compile("(?im)^content-length: (\\d{1,18})$");
  private static final int MAX_HEAD_BYTES = 16 << 10;
  private static final int MAX_TEXT_BYTES = 16 << 20;
  private static final JsonFactory JSON = JsonFactory.builder().build();

  private final String password = UUID.randomUUID().toString();
  private final CompletableFuture<Integer> port = new CompletableFuture<>();
  private final RcloneLog log = new RcloneLog();
  private final Process process;
  private final Http2Pipe pipes;

  /**
   * @param length that the body should have; -1 if unknown
   */
  record Response(int status, long length, InputStream body) implements Closeable {
    boolean isSuccess() {
      return status / 100 == 2;
    }

    /** Empty if the body is plain text. */
    JsonNode json() throws IOException {
      String text = new String(body.readNBytes(MAX_TEXT_BYTES), StandardCharsets.UTF_8);
      try {
        return Json.parse(text);
      } catch (LibraryException e) {
        if (isSuccess()) {
          throw new LibraryException("incomplete response", e);
        }
        return MissingNode.getInstance();
      }
    }

    Response requireSuccess() throws IOException {
      if (isSuccess()) {
        return this;
      }
      String error = json().path("error").asString("");
      throw new LibraryException(error.isEmpty() ? "HTTP status " + status : error);
    }

    JsonParser parser() {
      return JSON.createParser(ObjectReadContext.empty(), body);
    }

    @Override
    public void close() throws IOException {
      body.close();
    }
  }

  RcloneControl(Rclone rclone) throws IOException {
    ProcessBuilder builder = rclone.process(WORDS);
    builder.environment().put("RCLONE_RC_USER", "intarsia");
    builder.environment().put("RCLONE_RC_PASS", password);
    process = Programs.start(builder);
    Thread.ofPlatform().daemon().name("rclone").start(this::readLog);
    pipes = new Http2Pipe(process);
  }

  private void readLog() {
    try (BufferedReader in = ProgramOutput.errorLines(process)) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (!port.isDone()) {
          boolean isNotice = log.add(line).path("level").asString("").matches("notice|warning");
          Matcher address = ADDRESS.matcher(line);
          if (isNotice && address.find()) {
            port.complete(Integer.valueOf(address.group(1)));
          }
        }
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot read rclone's log", e);
    }
    port.completeExceptionally(new StoppedException(log.explain("rclone failed")));
  }

  boolean isRunning() {
    return pipes.isOpen();
  }

  /** Calls a method that has a small result. */
  JsonNode call(String method, Map<String, ?> parameters) throws IOException {
    try (Response response = post(method, parameters)) {
      return response.requireSuccess().json();
    }
  }

  /** The parameters are strings, numbers and booleans, and lists and maps of them. */
  Response post(String method, Map<String, ?> parameters) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), body)) {
      write(parameters, out);
    }
    return send("POST /" + method, "Content-Type: application/json\r\n", body.toByteArray());
  }

  private static void write(Object value, JsonGenerator out) {
    switch (value) {
      case Map<?, ?> members -> {
        out.writeStartObject();
        members.forEach((name, member) -> write(member, out.writeName(name.toString())));
        out.writeEndObject();
      }
      case List<?> elements -> {
        out.writeStartArray();
        elements.forEach(element -> write(element, out));
        out.writeEndArray();
      }
      case String text -> out.writeString(text);
      default -> out.writeRawValue(value.toString());
    }
  }

  /** Downloads a file from an offset on. */
  Response get(String remote, String file, long offset) throws IOException {
    String path = URLEncoder.encode("[" + remote + "]/" + file, StandardCharsets.UTF_8);
    String range = offset == 0 ? "" : "Range: bytes=" + offset + "-\r\n";
    return send("GET /" + path.replace("+", "%20").replace("%2F", "/"), range, new byte[0]);
  }

  /**
   * In HTTP/1.0, a body simply ends with the connection. {@code HttpURLConnection} would ignore
   * interrupts, and repeat a request unasked.
   */
  private Response send(String request, String headers, byte[] body) throws IOException {
    byte[] login = ("intarsia:" + password).getBytes(StandardCharsets.US_ASCII);
    String head =
        request
            + " HTTP/1.0\r\nAuthorization: Basic "
            + Base64.getEncoder().encodeToString(login)
            + "\r\nContent-Length: "
            + body.length
            + "\r\n"
            + headers
            + "\r\n";
    InetSocketAddress address =
        new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), Threads.await(port));
    SocketChannel socket = SocketChannel.open(StandardProtocolFamily.INET);
    try {
      socket.connect(address);
      if (!isRunning()) {
        throw new EOFException("it has exited"); // and the port may be somebody else's by now
      }
      OutputStream out = new BufferedOutputStream(Channels.newOutputStream(socket));
      out.write(head.getBytes(StandardCharsets.US_ASCII));
      out.write(body);
      out.flush();
      return receive(new BufferedInputStream(Channels.newInputStream(socket)));
    } catch (IOException e) {
      socket.close();
      throw new StoppedException(
          "rclone failed: no response on its loopback port: " + e.getMessage());
    }
  }

  private static Response receive(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n", head.length() - 4) < 0 && head.length() < MAX_HEAD_BYTES) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException("it closed the connection");
      }
      head.append((char) next);
    }
    Matcher status = STATUS.matcher(head);
    Matcher length = LENGTH.matcher(head);
    if (!status.lookingAt() || head.length() == MAX_HEAD_BYTES) {
      throw new IOException("invalid HTTP");
    }
    return new Response(
        Integer.parseInt(status.group(1)),
        length.find() ? Long.parseLong(length.group(1)) : -1,
        in);
  }

  /** Kills the process, and waits until it can write no more, unless it hangs in the kernel. */
  @Override
  public void close() {
    pipes.close();
    process.onExit().completeOnTimeout(process, 5, TimeUnit.SECONDS).join();
  }
}
