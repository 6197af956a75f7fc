package io.intarsia.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.intarsia.bytes.FuzzInputs;
import io.intarsia.library.workspace.Threads;
import io.intarsia.mirror.ScriptedPeer.Frame;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.provider.MethodSource;

class Http2PipeFuzzTest {
  @RegisterExtension static final FuzzInputs INPUTS = new FuzzInputs();

  private static final int MAX_BYTES = 16;

  static Stream<byte[]> responses() {
    Frame settings = new Frame(ScriptedPeer.SETTINGS, 0, 0, "");
    Frame ping = new Frame(ScriptedPeer.PING, 0, 0, "12345678");
    return Stream.of(
        ScriptedPeer.encode(settings, Frame.ok(1), Frame.data(1, "ab"), ping, Frame.last(1, "cd")),
        ScriptedPeer.encode(Frame.ok(1), Frame.data(1, "abcd"), Frame.cancel(1)));
  }

  @MethodSource("responses")
  @FuzzTest(maxDuration = "3h")
  void aRequestEndsWithABoundedBodyOrAnError(byte[] output) throws Exception {
    ScriptedPeer peer = new ScriptedPeer();
    Http2Pipe pipe = new Http2Pipe(peer);
    AtomicLong progress = new AtomicLong();
    FutureTask<byte[]> request =
        new FutureTask<>(() -> pipe.get("/a", "accept", "*/*", MAX_BYTES, progress::addAndGet));
    Threads.ahead("request", request);
    peer.next(ScriptedPeer.HEADERS);

    peer.send(output);
    peer.destroy();

    INPUTS.parsed(progress.get() > 0);
    assertThat(pipe.isOpen()).isFalse();
    assertThat(progress.get()).isLessThanOrEqualTo(MAX_BYTES);
    try {
      assertThat(request.get(2, TimeUnit.MINUTES)).hasSize(progress.intValue());
      assertThat(output).as("a successful status").containsAnyOf((byte) 0x88, (byte) 0x8a);
    } catch (ExecutionException e) {
      assertThat(e).hasCauseInstanceOf(IOException.class);
    }
  }
}
