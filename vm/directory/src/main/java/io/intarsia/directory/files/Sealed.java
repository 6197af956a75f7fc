package io.intarsia.directory.files;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.live.overlay.LayerStack;
import java.io.IOException;

/**
 * A snapshot of a file to be stored: the layers {@code stack} on content number {@code base}.
 *
 * @param nanos when it was taken
 * @param pendingBytes an estimate of the data in those layers
 */
public record Sealed(ByteSource bytes, long base, LayerStack stack, long nanos, long pendingBytes)
    implements ChangedRanges {
  static Sealed of(LayerStack stack, FileBytes file, long base, PendingWrites pending)
      throws IOException {
    return new Sealed(
        stack.slice("file", 0, file.size()),
        base,
        stack,
        pending.now(),
        pending.bytes(file.node()));
  }

  @Override
  public long nextChanged(long offset) throws IOException {
    return Math.min(bytes.size(), stack.nextChanged(offset));
  }

  @Override
  public long nextSame(long offset) throws IOException {
    return Math.min(bytes.size(), stack.nextSame(offset));
  }
}
