package io.intarsia.boot.qemu;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** The guest's serial port. Thread-safe. */
public final class Console {
  private final ConsoleLog log = new ConsoleLog();
  private final OutputStream keyboard;
  private volatile @Nullable OutputStream copy;

  Console(InputStream in, OutputStream keyboard) {
    this.keyboard = keyboard;
    Thread.ofPlatform().daemon().name("console").start(() -> read(in));
  }

  public ConsoleLog log() {
    return log;
  }

  public OutputStream keyboard() {
    return keyboard;
  }

  /** Copies further output unchanged, including its control sequences; null stops that. */
  public void copyTo(@Nullable OutputStream out) {
    copy = out;
  }

  private void read(InputStream in) {
    byte[] buffer = new byte[4096];
    try {
      for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
        log.append(buffer, length);
        OutputStream out = copy;
        if (out != null) {
          out.write(buffer, 0, length);
          out.flush();
        }
      }
    } catch (IOException e) {
      // The VM or the terminal is gone.
    }
  }
}
