package io.intarsia.directory.files;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.live.overlay.LayerStack;
import java.io.IOException;

/**
 * A file as it was at one moment, to be stored while programs write on.
 *
 * @param bytes the whole file
 * @param base number of the content that it stands on
 * @param stack what the file had on top of that content
 */
public record Sealed(ByteSource bytes, long base, LayerStack stack) implements ChangedRanges {

  static Sealed of(LayerStack stack, long size, long base) throws IOException {
    return new Sealed(stack.slice("file", 0, size), base, stack);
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
