package io.intarsia.boot.login;

import io.intarsia.boot.qemu.ConsoleLog;
import io.intarsia.bytes.debug.DebugLog;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records the console of a detached VM, and the warnings that no terminal shows. Write errors are
 * ignored, because the VM matters more than its log. Thread-safe.
 */
public final class ConsoleFile extends OutputStream {
  private static final int ROTATE_BYTES = 1 << 20;

  private @Nullable Path file;
  private @Nullable OutputStream out;
  private long writtenBytes;

  ConsoleFile() {}

  /** The log of the last detached boot, without control characters; null if there is none. */
  public static @Nullable String read(UserFiles files) throws IOException {
    if (!Files.exists(files.console())) {
      return null;
    }
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (Path part : List.of(rotated(files.console()), files.console())) {
      try (InputStream in = Files.newInputStream(part)) {
        all.write(in.readNBytes(2 * ROTATE_BYTES));
      } catch (NoSuchFileException e) {
        // The log has not been rotated.
      }
    }
    return ConsoleLog.plainText(all.toByteArray());
  }

  private static Path rotated(Path file) {
    return Path.of(file + ".1");
  }

  /** Starts a new log. Until then, all output is discarded. */
  synchronized void open(UserFiles files) throws IOException {
    Files.deleteIfExists(rotated(files.console()));
    out = new FileOutputStream(files.console().toFile());
    file = files.console();
  }

  void note(String message) {
    byte[] line = ("\nintarsia: " + message + "\n").getBytes(StandardCharsets.UTF_8);
    write(line, 0, line.length);
  }

  @Override
  public void write(int b) {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    if (out == null || file == null) {
      return;
    }
    try {
      if (writtenBytes >= ROTATE_BYTES) {
        Files.move(file, rotated(file), StandardCopyOption.ATOMIC_MOVE);
        out.close();
        out = new FileOutputStream(file.toFile());
        writtenBytes = 0;
      }
      out.write(bytes, offset, length);
      writtenBytes += length;
    } catch (IOException e) {
      DebugLog.ignored("cannot write the console log", e);
      // The file system is full.
    }
  }

  @Override
  public synchronized void close() throws IOException {
    if (out != null) {
      out.close();
      out = null;
    }
  }
}
