package io.intarsia.store;

import io.intarsia.store.crypt.ScratchCipher;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A temporary file with its own session, so that it survives reopening the store. If this process
 * dies, gc deletes it.
 *
 * @param cipher all contents must pass through it; null unless the store is encrypted
 */
public record TemporaryFile(Session session, Path path, @Nullable ScratchCipher cipher)
    implements AutoCloseable {
  /** The file name ends in {@code purpose}. */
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
