package io.intarsia.store.session;

import java.io.IOException;
import java.util.HexFormat;

/** A session that this process holds. */
public interface Session extends AutoCloseable {
  /** An unreachable epoch, for a session that reads nothing and that gc need not wait for. */
  long ALL_SEEN = Long.MAX_VALUE - 1;

  /** Random; begins the names of the packs that this session writes. */
  long id();

  /** Its id in 16 hexadecimal digits, with which the names of the files that it writes begin. */
  default String name() {
    return HexFormat.of().toHexDigits(id());
  }

  /** Publishes the epoch of {@code condemned} that this session has read, or {@link #ALL_SEEN}. */
  void saw(long epoch) throws IOException;

  /**
   * Ends the session as if its process had died, so that the next writer looks for its unpublished
   * packs.
   */
  default void abandon() throws IOException {
    close();
  }

  @Override
  void close() throws IOException;
}
