package io.intarsia.mirror;

import static io.intarsia.mirror.ScriptedPeer.ACK;
import static io.intarsia.mirror.ScriptedPeer.DATA;
import static io.intarsia.mirror.ScriptedPeer.END_HEADERS;
import static io.intarsia.mirror.ScriptedPeer.END_STREAM;
import static io.intarsia.mirror.ScriptedPeer.GOAWAY;
import static io.intarsia.mirror.ScriptedPeer.HEADERS;
import static io.intarsia.mirror.ScriptedPeer.PADDED;
import static io.intarsia.mirror.ScriptedPeer.PING;
import static io.intarsia.mirror.ScriptedPeer.RST_STREAM;
import static io.intarsia.mirror.ScriptedPeer.SETTINGS;
import static io.intarsia.mirror.ScriptedPeer.WINDOW_UPDATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.library.workspace.Threads;
import io.intarsia.mirror.ScriptedPeer.Frame;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(120)
class Http2PipeTest {
  private static final byte[] RESPONSE =
      ScriptedPeer.encode(Frame.ok(1), Frame.data(1, "ab"), Frame.last(1, "cd"));

  private final ScriptedPeer peer = new ScriptedPeer();
  private final Http2Pipe pipe = new Http2Pipe(peer);
  private final Semaphore progress = new Semaphore(0);

  private record Request(FutureTask<byte[]> result, Thread thread, Frame sent) {
    String body() throws IOException {
      return new String(Threads.await(result), StandardCharsets.ISO_8859_1);
    }

    void assertFails(String reason) {
      assertThatThrownBy(this::body).isInstanceOf(IOException.class).hasMessageContaining(reason);
    }
  }

  private byte[] get(String path) throws IOException {
    return pipe.get(path, "range", "bytes=0-3", 4, bytes -> progress.release((int) bytes));
  }

  /** Returns once the peer has the request. */
  private Request start(String path) throws InterruptedException {
    FutureTask<byte[]> result = new FutureTask<>(() -> get(path));
    return new Request(result, Threads.ahead("request", result), peer.next(HEADERS));
  }

  private void assertStillWorks() throws Exception {
    Request next = start("/next");
    peer.send(Frame.ok(next.sent.stream()), Frame.last(next.sent.stream(), "next"));
    assertThat(next.body()).isEqualTo("next");
  }

  @AfterEach
  void endPeer() {
    peer.destroy();
  }

  @Test
  void encodesLongValuesAsHpackLiterals() throws Exception {
    String path = "/".repeat(127 + 130);

    assertThat(start(path).sent.payload())
        .startsWith("\0\7:method\3GET")
        .endsWith("\0\5:path\177\202\1" + path + "\0\5range\tbytes=0-3");
  }

  @Test
  void separatesInterleavedResponsesAndSkipsUnknownFrames() throws Exception {
    Request first = start("/a");
    Request second = start("/b");

    peer.send(new Frame(HEADERS, END_HEADERS, 3, "\u008a"), Frame.ok(1), Frame.data(1, "ab"));
    peer.send(new Frame(99, END_STREAM, 1, "?"), Frame.last(3, "xyz"), Frame.last(1, "cd"));

    assertThat(first.body()).isEqualTo("abcd");
    assertThat(second.body()).isEqualTo("xyz");
    assertThat(progress.availablePermits()).isEqualTo(7);
  }

  @Test
  void acknowledgesSettingsAndPings() throws Exception {
    peer.next(SETTINGS);

    peer.send(new Frame(SETTINGS, 0, 0, "\0\3\0\0\0\100"));
    peer.send(new Frame(PING, ACK, 0, "answered"), new Frame(PING, 0, 0, "12345678"));

    assertThat(peer.next(SETTINGS)).isEqualTo(new Frame(SETTINGS, ACK, 0, ""));
    assertThat(peer.next(PING)).isEqualTo(new Frame(PING, ACK, 0, "12345678"));
  }

  @Test
  void discardedDataReopensTheWindow() throws Exception {
    peer.next(WINDOW_UPDATE);

    for (int i = 0; i < 16; i++) {
      peer.send(Frame.data(1, "x".repeat(1 << 16)));
    }

    assertThat(peer.next(WINDOW_UPDATE)).isEqualTo(new Frame(WINDOW_UPDATE, 0, 0, "\0\20\0\0"));
  }

  static IntStream cuts() {
    return IntStream.range(0, RESPONSE.length);
  }

  @ParameterizedTest
  @MethodSource("cuts")
  void aTruncatedResponseFails(int length) throws Exception {
    Request request = start("/a");

    peer.send(Arrays.copyOf(RESPONSE, length));
    peer.destroy();

    request.assertFails("has exited");
    assertThat(pipe.isOpen()).isFalse();
  }

  @ParameterizedTest
  @MethodSource("cuts")
  void aStalledRequestCanBeCancelled(int length) throws Exception {
    Request request = start("/a");
    if (length > 0) {
      peer.send(Arrays.copyOf(RESPONSE, length));
    }

    request.thread.interrupt();

    assertThatThrownBy(request::body).isInstanceOf(InterruptedIOException.class);
    assertThat(peer.next(RST_STREAM)).isEqualTo(Frame.cancel(1));
    peer.send(Arrays.copyOfRange(RESPONSE, length, RESPONSE.length));
    assertStillWorks();
  }

  @Test
  void aStalledRequestBlocksNeitherOthersNorClosing() throws Exception {
    Request stalled = start("/a");
    peer.send(Frame.ok(1), Frame.data(1, "ab"));
    assertStillWorks();

    pipe.close();

    stalled.assertFails("has exited");
  }

  @Test
  void aResetReturnsWhatHasArrivedOrFails() throws Exception {
    Request begun = start("/a");
    Request empty = start("/b");

    peer.send(Frame.ok(1), Frame.ok(3), Frame.data(1, "ab"), Frame.cancel(1), Frame.cancel(3));

    assertThat(begun.body()).isEqualTo("ab");
    empty.assertFails("request failed");
    assertStillWorks();
  }

  @Test
  void anErrorPageIsNotABody() throws Exception {
    Request request = start("/a");

    peer.send(new Frame(HEADERS, END_HEADERS, 1, "\u008d"), Frame.last(1, "404"));

    request.assertFails("request failed");
    assertStillWorks();
  }

  @Test
  void anOversizedBodyIsCancelled() throws Exception {
    Request request = start("/a");

    peer.send(Frame.ok(1), Frame.data(1, "abc"), Frame.data(1, "de"));

    request.assertFails("more than was requested");
    assertThat(peer.next(RST_STREAM)).isEqualTo(Frame.cancel(1));
    assertStillWorks();
  }

  @Test
  void anOversizedFrameEndsTheConnection() throws Exception {
    Request request = start("/a");

    peer.send(Frame.data(1, "x".repeat((1 << 16) + 1)));

    request.assertFails("has exited");
  }

  @Test
  void goawayFailsOpenAndLaterRequests() throws Exception {
    Request finished = start("/a");
    Request open = start("/b");

    peer.send(RESPONSE);
    peer.send(Frame.ok(3), Frame.data(3, "x"), new Frame(GOAWAY, 0, 0, "\0\0\0\3\0\0\0\0"));

    assertThat(finished.body()).isEqualTo("abcd");
    open.assertFails("has exited");
    assertThatThrownBy(() -> get("/c")).hasMessage("rclone has exited");
  }

  @Test
  void closeWhenIdleLetsRequestsFinish() throws Exception {
    Request request = start("/a");

    pipe.closeWhenIdle();
    peer.send(RESPONSE);

    assertThat(request.body()).isEqualTo("abcd");
    assertThat(pipe.isOpen()).isFalse();
  }

  @Test
  void dataWithoutAStatusFails() throws Exception {
    Request request = start("/a");

    peer.send(Frame.last(1, "abcd"));

    request.assertFails("request failed");
  }

  @Test
  void emptyHeadersDoNotInheritThePreviousStatus() throws Exception {
    start("/a");
    Request request = start("/b");

    peer.send(Frame.ok(1), new Frame(HEADERS, END_HEADERS, 3, ""), Frame.last(3, "abcd"));

    request.assertFails("request failed");
  }

  @Test
  void paddingIsNotTakenForData() throws Exception {
    Request request = start("/a");

    peer.send(Frame.ok(1), new Frame(DATA, PADDED | END_STREAM, 1, "\1ab\0"));

    request.assertFails("request failed");
  }

  @Test
  void aFailedWriteClosesTheConnection() {
    peer.closeInput();

    assertThatThrownBy(() -> get("/a")).isInstanceOf(IOException.class);
    assertThat(pipe.isOpen()).isFalse();
  }

  @Test
  void aFailedCancellationIsStillAnInterrupt() throws Exception {
    Request request = start("/a");
    peer.closeInput();

    request.thread.interrupt();

    assertThatThrownBy(request::body).isInstanceOf(InterruptedIOException.class);
  }
}
