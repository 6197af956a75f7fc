package io.intarsia.server.upload;

import io.intarsia.remote.protocol.Failure;
import io.intarsia.server.http.RefusedException;
import java.io.IOException;
import java.nio.file.Path;

/** Free space that uploads leave to the store and to others. */
final class Room {
  private static final long MOST_RESERVED = 10L << 30;
  private static final int SHARE = 20;

  private Room() {}

  /**
   * Returns if so many bytes fit beside the reserve: a twentieth of the disk, 10 GiB at most.
   *
   * @throws RefusedException if they do not
   */
  static void require(Path directory, long bytes) throws IOException {
    long reserve = Math.min(MOST_RESERVED, directory.toFile().getTotalSpace() / SHARE);
    if (directory.toFile().getUsableSpace() - reserve < bytes) {
      throw new RefusedException(
          new Failure(
              Failure.Kind.BUSY,
              "the server does not have enough free space for this upload: try again later"));
    }
  }
}
