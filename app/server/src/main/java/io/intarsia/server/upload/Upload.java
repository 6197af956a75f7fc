package io.intarsia.server.upload;

import java.time.Instant;

/**
 * A file that comes in pieces, as it is at a moment.
 *
 * @param id names it
 * @param length of the whole file, in bytes
 * @param offset how many of them are here
 * @param metadata what the client said of it, for itself
 * @param expires when it is deleted, unless more of it comes
 */
public record Upload(String id, long length, long offset, String metadata, Instant expires) {
  /** Whether all of it is here. */
  public boolean isWhole() {
    return offset == length;
  }
}
