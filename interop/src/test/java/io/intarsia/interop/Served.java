package io.intarsia.interop;

import io.intarsia.cli.InProcess;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import tools.jackson.databind.json.JsonMapper;

/** Runs {@code intarsia nbd} or {@code serve} in this process. Closing it acts like Ctrl-C. */
public final class Served implements AutoCloseable {
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final CountDownLatch ready = new CountDownLatch(1);
  private final ByteArrayOutputStream out =
      new ByteArrayOutputStream() {
        @Override
        public void flush() {
          ready.countDown();
        }
      };
  private final Thread thread;
  private volatile int status = -1;

  /** {@code intarsia nbd}. */
  public Served(Path store, Object... words) {
    this("nbd", store, words);
  }

  /** Another command that serves. */
  public Served(String command, Path store, Object... words) {
    List<String> all = new ArrayList<>(List.of("--store", store.toString(), "--json", command));
    for (Object word : words) {
      all.add(word.toString());
    }
    thread =
        Thread.ofPlatform()
            .start(() -> {
              status = InProcess.run(all, out, err);
              ready.countDown();
            });
    try {
      ready.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
    if (out.size() == 0) {
      throw new AssertionError(err());
    }
  }

  /** The listen address that the server reported. */
  public String address() {
    return startupField("listen");
  }

  /** A field of the JSON document that the server printed at startup. */
  public String startupField(String key) {
    return JsonMapper.shared().readTree(out.toString(StandardCharsets.UTF_8)).get(key).asString();
  }

  /** An export's address, on a Unix socket. */
  public String uri(String export) {
    return "nbd+unix:///" + export + "?socket=" + address().substring("unix:".length());
  }

  String err() {
    return err.toString(StandardCharsets.UTF_8);
  }

  @Override
  public void close() throws InterruptedException {
    thread.interrupt();
    thread.join();
    if (status != 0) {
      throw new AssertionError(status + ", " + err());
    }
  }
}
