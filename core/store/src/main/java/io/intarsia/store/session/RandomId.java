package io.intarsia.store.session;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.security.SecureRandom;

/** Random bytes for names that must never collide. */
public final class RandomId {
  private RandomId() {}

  /** Reads the kernel's random device, because {@link SecureRandom} takes 50 ms to start. */
  public static byte[] bytes(FileSystem system, int count) {
    try (InputStream kernel = Files.newInputStream(system.getPath("/dev/urandom"))) {
      byte[] bytes = kernel.readNBytes(count);
      if (bytes.length == count) {
        return bytes;
      }
    } catch (IOException e) {
      // not on this system
    }
    byte[] bytes = new byte[count];
    new SecureRandom().nextBytes(bytes);
    return bytes;
  }
}
