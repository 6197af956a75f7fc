package io.intarsia.store;

import io.intarsia.store.crypt.ScratchCipher;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A name for a temporary file in a store, with a session of its own: the file stays while the store
 * is closed and opened again, and gc deletes it once this process is dead.
 */
public final class TemporaryFile implements AutoCloseable {
  private final Session session;
  private final Path path;
  private final @Nullable ScratchCipher cipher;

  private TemporaryFile(Session session, Path path, @Nullable ScratchCipher cipher) {
    this.session = session;
    this.path = path;
    this.cipher = cipher;
  }

  /**
   * @param directory of the store
   * @param purpose ends the name
   * @param cipher for what is written, if the store is encrypted
   */
  static TemporaryFile begin(
      Path directory, Coordination coordination, String purpose, @Nullable ScratchCipher cipher)
      throws IOException {
    Session session = coordination.begin();
    try {
      session.saw(Session.ALL_SEEN);
    } catch (IOException | RuntimeException e) {
      session.close();
      throw e;
    }
    Path path = directory.resolve("tmp").resolve(session.name() + "-" + purpose);
    return new TemporaryFile(session, path, cipher);
  }

  /** Where the file is to be made. */
  public Path path() {
    return path;
  }

  /** What all bytes of the file have to go through, if the store is encrypted. */
  public @Nullable ScratchCipher cipher() {
    return cipher;
  }

  /** Deletes the file, if there is one. */
  @Override
  public void close() throws IOException {
    try {
      Files.deleteIfExists(path);
    } finally {
      session.close();
    }
  }
}
