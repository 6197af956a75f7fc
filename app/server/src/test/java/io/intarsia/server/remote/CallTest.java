package io.intarsia.server.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.LocalServices;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.remote.protocol.Compatibility;
import io.intarsia.remote.protocol.Protocol;
import io.intarsia.remote.protocol.Wire;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallTest {
  private static final class Disk implements ByteSource {
    boolean isClosed;

    @Override
    public long size() {
      return 0;
    }

    @Override
    public String description() {
      return "disk";
    }

    @Override
    public void read(long offset, byte[] target, int targetOffset, int length) {}

    @Override
    public void close() {
      isClosed = true;
    }
  }

  @Test
  void closesADiskWhoseClientHasLeftBeforeTheReply() throws IOException {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    Wire client = new Wire(InputStream.nullInputStream(), request, 1000);
    client.send(Protocol.CALL, List.of(new ImageReference("web", 1), 0));
    client.flush();
    OutputStream broken = OutputStream.nullOutputStream();
    broken.close();
    Wire wire = new Wire(new ByteArrayInputStream(request.toByteArray()), broken, 1000);
    Disk disk = new Disk();
    LocalServices library =
        (LocalServices)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {LocalServices.class},
                (_, method, _) -> method.getName().equals("openDisk") ? disk : List.of());

    try (Heartbeat heartbeat = new Heartbeat()) {
      Call call = new Call(Compatibility.accept("/library/v2/disk"), wire, heartbeat);
      assertThatThrownBy(() -> call.run(library, library)).hasMessage("Stream closed");
    }

    assertThat(disk.isClosed).isTrue();
  }
}
