package io.intarsia.server.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.work.Activity;
import io.intarsia.remote.protocol.Protocol;
import io.intarsia.remote.protocol.Wire;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.DirectoryBlobs;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class HeartbeatTest {
  @Test
  @Timeout(120)
  void beatsOnlyAfterTheCallItselfHasUsedTheStore(@TempDir Path store) throws Exception {
    Files.write(store.resolve("a.pack"), new byte[1]);
    Pipe pipe = Pipe.open();
    Wire server =
        new Wire(InputStream.nullInputStream(), Channels.newOutputStream(pipe.sink()), 100);
    Wire client =
        new Wire(Channels.newInputStream(pipe.source()), OutputStream.nullOutputStream(), 100);
    Thread otherCall = Thread.ofPlatform().unstarted(Activity::advance);

    try (Heartbeat heartbeat = new Heartbeat();
        Blob pack = new DirectoryBlobs(store, "test").open("a.pack")) {
      heartbeat.start(server, Duration.ofMillis(5));
      pack.read(0, new byte[1], 0, 1);
      assertThat(client.next()).isEqualTo(Protocol.WORKING);
      otherCall.start();
      otherCall.join();
      Thread.sleep(100);
    }
    pipe.sink().close();

    assertThat(client.next()).isNull();
    pipe.source().close();
  }
}
