package io.intarsia.directory;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.linux.Linux;
import io.intarsia.bytes.text.DurationText;
import io.intarsia.directory.recovery.DirectoryLayout;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries a {@link ControlRequest} to the process that has the directory mounted. Specified in
 * docs/internals/formats/directory.md.
 */
final class ControlSocket implements Closeable {
  private static final String NAME = "socket";
  private static final int WORKING = 0;
  private static final int DONE = 1;
  private static final int FAILED = 2;
  private static final Duration HEARTBEAT = Duration.ofSeconds(5);
  private static final Duration SILENCE = Duration.ofMinutes(2);
  private static final Duration ACCEPT_PAUSE = Duration.ofMillis(100);

  /** Keeps a text within the limit of {@link DataOutputStream#writeUTF}. */
  private static final int MAX_CHARS = 20_000;

  private final Path path;
  private final ServerSocketChannel listener;
  private final OpenDirectory directory;

  private ControlSocket(Path path, ServerSocketChannel listener, OpenDirectory directory) {
    this.path = path;
    this.listener = listener;
    this.directory = directory;
  }

  static ControlSocket listen(DirectoryLayout layout, OpenDirectory directory) throws IOException {
    Path path = layout.root().resolve(NAME);
    Files.deleteIfExists(path);
    ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      at(layout, listener::bind);
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
      DirectoryOwner.give(path);
    } catch (IOException e) {
      listener.close();
      throw new IOException("cannot listen on " + path + ": " + e.getMessage(), e);
    }
    ControlSocket socket = new ControlSocket(path, listener, directory);
    Thread.ofPlatform().name("directory-socket").daemon().start(socket::accept);
    return socket;
  }

  /** The store's path may be too long for a socket address. */
  private static <T> T at(DirectoryLayout layout, IoFunction<SocketAddress, T> action)
      throws IOException {
    int root = Linux.open(layout.root(), 0);
    if (root < 0) {
      throw Linux.failure(layout.root(), root);
    }
    try {
      return action.apply(UnixDomainSocketAddress.of("/proc/self/fd/" + root + "/" + NAME));
    } finally {
      Linux.close(root);
    }
  }

  private void accept() {
    while (listener.isOpen()) {
      try {
        SocketChannel client = listener.accept();
        Thread.ofPlatform().name("directory-client").daemon().start(() -> serve(client));
      } catch (IOException e) {
        LockSupport.parkNanos(ACCEPT_PAUSE.toNanos()); // closed, or too many files are open
      }
    }
  }

  private void serve(SocketChannel client) {
    try (client) {
      List<String> words = read(new DataInputStream(Channels.newInputStream(client)));
      FutureTask<List<String>> answer =
          new FutureTask<>(() ->
              ControlRequest.valueOf(words.getFirst())
                  .answer(directory, words.subList(1, words.size())));
      Thread worker = Thread.ofPlatform().name("directory-request").daemon().start(answer);
      DataOutputStream out = new DataOutputStream(Channels.newOutputStream(client));
      while (!worker.join(HEARTBEAT)) {
        out.write(WORKING);
      }
      boolean isDone = answer.state() == Future.State.SUCCESS;
      out.write(isDone ? DONE : FAILED);
      write(
          out,
          isDone
              ? answer.resultNow()
              : List.of(String.valueOf(answer.exceptionNow().getMessage())));
    } catch (IOException | InterruptedException e) {
      DebugLog.ignored("a client of the live directory has gone", e);
    }
  }

  /** Null if no process is listening. */
  static @Nullable List<String> ask(
      DirectoryLayout layout, ControlRequest request, List<String> arguments) throws IOException {
    SocketChannel channel;
    try {
      channel = at(layout, SocketChannel::open);
    } catch (SocketException e) {
      return null;
    }
    try (channel) {
      write(
          new DataOutputStream(Channels.newOutputStream(channel)),
          Stream.concat(Stream.of(request.name()), arguments.stream()).toList());
      DataInputStream in = new DataInputStream(new ByteArrayInputStream(receive(channel)));
      int status = in.read();
      while (status == WORKING) {
        status = in.read();
      }
      if (status == DONE) {
        return read(in);
      }
      throw new IOException(status == FAILED ? read(in).getFirst() : "its mount process has ended");
    }
  }

  private static byte[] receive(SocketChannel channel) throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
    try (Selector selector = Selector.open()) {
      channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
      while (selector.select(_ -> {}, SILENCE.toMillis()) > 0) {
        if (channel.read(buffer.clear()) < 0) {
          return all.toByteArray();
        }
        all.write(buffer.array(), 0, buffer.position());
      }
    }
    throw new IOException("its mount process has not answered for " + DurationText.of(SILENCE));
  }

  private static void write(DataOutputStream out, List<String> texts) throws IOException {
    out.writeInt(texts.size());
    for (String text : texts) {
      out.writeUTF(text.substring(0, Math.min(MAX_CHARS, text.length())));
    }
  }

  private static List<String> read(DataInputStream in) throws IOException {
    List<String> texts = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      texts.add(in.readUTF());
    }
    return texts;
  }

  @Override
  public void close() throws IOException {
    listener.close();
    Files.deleteIfExists(path);
  }
}
