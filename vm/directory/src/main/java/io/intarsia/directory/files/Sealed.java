package io.intarsia.directory.files;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.live.overlay.LayerStack;
import java.io.IOException;

/** A snapshot of a file to be stored: the layers {@code stack} on content number {@code base}. */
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
