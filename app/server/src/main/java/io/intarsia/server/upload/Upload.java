package io.intarsia.server.upload;

import java.time.Instant;

/**
 * A snapshot of a resumable upload.
 *
 * @param length the size of the whole file, in bytes
 * @param offset the number of bytes received
 * @param metadata opaque client metadata
 * @param expires when it is deleted unless more data arrives
 */
public record Upload(String id, long length, long offset, String metadata, Instant expires) {
  public boolean isWhole() {
    return offset == length;
  }
}
