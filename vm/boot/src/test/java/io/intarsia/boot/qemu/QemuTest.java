package io.intarsia.boot.qemu;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class QemuTest {
  /** A process in uninterruptible sleep. Its signals go to {@code handle}. */
  private static final class StuckProcess extends Process {
    private final Pipe output = Pipe.open();
    private final ProcessHandle handle = new ProcessBuilder("true").start().toHandle();

    StuckProcess() throws IOException {}

    @Override
    public OutputStream getOutputStream() {
      return OutputStream.nullOutputStream();
    }

    @Override
    public InputStream getInputStream() {
      return Channels.newInputStream(output.source());
    }

    @Override
    public InputStream getErrorStream() {
      return InputStream.nullInputStream();
    }

    @Override
    public int waitFor() {
      return onExit().join().exitValue();
    }

    @Override
    public CompletableFuture<Process> onExit() {
      return new CompletableFuture<>();
    }

    @Override
    public int exitValue() {
      throw new IllegalThreadStateException();
    }

    @Override
    public void destroy() {}

    @Override
    public ProcessHandle toHandle() {
      return handle;
    }
  }

  @Test
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void abandonsAQemuThatNeitherRespondsNorDies() throws IOException {
    StuckProcess process = new StuckProcess();
    List<String> notes = new ArrayList<>();
    Duration brief = Duration.ofMillis(200);
    try (ScratchDirectory scratch = ScratchDirectory.create();
        Pipe.SinkChannel replies = process.output.sink();
        Qemu qemu = new Qemu(scratch, process, notes::add, brief, brief)) {
      assertThatThrownBy(() -> qemu.execute("cont", "")).hasMessage("QEMU is not responding");
      replies.write(ByteBuffer.wrap("{\"return\":{}}\n".getBytes(UTF_8)));
      assertThatThrownBy(qemu::pollState).hasMessage("QEMU is not responding");
    }
    assertThat(notes).singleElement().asString().contains("was killed but has not exited");
  }
}
